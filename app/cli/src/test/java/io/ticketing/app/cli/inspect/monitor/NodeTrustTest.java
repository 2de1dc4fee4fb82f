package io.ticketing.app.cli.inspect.monitor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.pkitesting.CertificateBuilder;
import io.ticketing.server.auth.MonitorPass;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeTrustTest {
    private static X509Certificate certificate() throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject("CN=node")
                .setIsCertificateAuthority(true)
                .buildSelfSigned()
                .getCertificate();
    }

    @Test
    void onlyAReportedCertificateIsTrustedAndOnlyAsThePeersOwn() throws Exception {
        X509Certificate reported = certificate();
        X509Certificate other = certificate();
        NodeTrust trust = new NodeTrust(() -> Set.of(MonitorPass.digestOf(reported)));

        trust.checkServerTrusted(new X509Certificate[] {reported}, "UNKNOWN");
        assertThatThrownBy(() -> trust.checkServerTrusted(new X509Certificate[] {other, reported}, "UNKNOWN"))
                .isInstanceOf(CertificateException.class);
    }
}
