package io.ticketing.server.auth;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;

/**
 * What a node tells the others over the raft port, so that built-in monitors need no secret from the user. No configured
 * secret would do, because clients or observers have each of them. Whoever reaches the raft port can act as a node anyway.
 *
 * @param token the token that the node has made up for its monitor; none if it has a monitor token, which is never sent
 * @param certificate the {@linkplain #digestOf digest} of the certificate on its observer port, or empty without TLS
 */
public record MonitorPass(MonitorToken token, String certificate) {
    public static final MonitorPass NONE = new MonitorPass(MonitorToken.NONE, "");

    public static String digestOf(X509Certificate certificate) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (NoSuchAlgorithmException | CertificateEncodingException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
