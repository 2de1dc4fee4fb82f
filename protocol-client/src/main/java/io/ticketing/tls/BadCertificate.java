package io.ticketing.tls;

import io.ticketing.problem.Problem;
import java.security.cert.CertificateException;
import java.util.function.Function;

/**
 * Thrown when a peer's certificate is rejected. A retry fails too, until the certificate or the trust settings change.
 */
public final class BadCertificate extends CertificateException {
    private static final long serialVersionUID = 1L;

    private final transient Function<Object, Problem> ofPeer;

    /**
     * Creates the exception.
     *
     * @param ofPeer builds the error from the peer's address, which the trust manager does not know
     */
    BadCertificate(Function<Object, Problem> ofPeer, CertificateException cause) {
        super(ofPeer.apply("").toString(), cause);
        this.ofPeer = ofPeer;
    }

    /** Returns the error, with a message that names the peer or file that the certificate came from. */
    public Problem problemOf(Object peer) {
        return ofPeer.apply(peer);
    }

    /** Returns the part of the message that follows the peer's address, including the leading space. */
    public String words() {
        return String.valueOf(getMessage());
    }
}
