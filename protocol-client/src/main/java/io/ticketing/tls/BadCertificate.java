package io.ticketing.tls;

import io.ticketing.problem.Problem;
import java.security.cert.CertificateException;
import java.util.function.Function;

/** A certificate that was turned down. */
public final class BadCertificate extends CertificateException {
    private static final long serialVersionUID = 1L;

    private final transient Function<Object, Problem> ofPeer;

    /** @param ofPeer what is wrong, given the peer's address, which who checks a certificate does not know */
    BadCertificate(Function<Object, Problem> ofPeer, CertificateException cause) {
        super(ofPeer.apply("").toString(), cause);
        this.ofPeer = ofPeer;
    }

    Problem problemOf(Object peer) {
        return ofPeer.apply(peer);
    }

    /** What follows the peer's address in a sentence for people, with a blank before it. */
    public String words() {
        return String.valueOf(getMessage());
    }
}
