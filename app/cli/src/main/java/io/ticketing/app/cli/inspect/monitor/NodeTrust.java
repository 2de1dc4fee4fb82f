package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.server.auth.MonitorPass;
import java.net.Socket;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactorySpi;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts exactly the certificates that the nodes have reported. A server does not know its certificate's authority, and its
 * monitor connects to addresses that the certificate does not name. This class is thread-safe.
 */
final class NodeTrust extends X509ExtendedTrustManager {
    private static final String NAME = "TicketingNodes";

    private final Supplier<Set<String>> digests;

    NodeTrust(Supplier<Set<String>> digests) {
        this.digests = digests;
    }

    /** Makes these certificates all that this process trusts by default. Only a built-in monitor may do that. */
    static void install(Supplier<Set<String>> digests) {
        Security.addProvider(new TrustProvider(new NodeTrust(digests)));
        Security.setProperty("ssl.TrustManagerFactory.algorithm", NAME);
        // Otherwise a Java without a trust store would be given the system's.
        System.setProperty("javax.net.ssl.trustStore", "NONE");
    }

    @SuppressWarnings("serial")
    private static final class TrustProvider extends Provider {
        TrustProvider(NodeTrust trust) {
            super(NAME, "1", "The certificates of the nodes");
            putService(new Provider.Service(this, "TrustManagerFactory", NAME, Factory.class.getName(), null, null) {
                @Override
                public Object newInstance(Object parameter) {
                    return new Factory(trust);
                }
            });
        }
    }

    private static final class Factory extends TrustManagerFactorySpi {
        private final NodeTrust trust;

        Factory(NodeTrust trust) {
            this.trust = trust;
        }

        @Override
        protected void engineInit(KeyStore authorities) {}

        @Override
        protected void engineInit(ManagerFactoryParameters parameters) {}

        @Override
        protected TrustManager[] engineGetTrustManagers() {
            return new TrustManager[] {trust};
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        if (!digests.get().contains(MonitorPass.digestOf(chain[0]))) {
            throw new CertificateException(new CertPathValidatorException("No node has reported this certificate."));
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        checkServerTrusted(chain, kind);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        throw new CertificateException("A monitor has no clients.");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        checkClientTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, kind);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
