package io.ticketing.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;

/** The result of preparing a {@link ClientTls} setting for use on this machine. */
public sealed interface TlsSetup {
    /** The enabled versions of TLS. */
    @SuppressWarnings("MutablePublicArray") // This constant was released as an array, so its type cannot change.
    String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    /** TLS is off. */
    record Plain() implements TlsSetup {}

    /** TLS is on and ready to use. */
    record Ready(SslContext context) implements TlsSetup {
        /**
         * Adds a TLS handler for this peer at the front of the channel's pipeline. The handler has no handshake
         * timeout, so the other handlers must enforce one.
         */
        public void secure(Channel channel, HostPort peer) {
            SslHandler handler = context.newHandler(channel.alloc(), peer.host(), peer.port());
            handler.setHandshakeTimeoutMillis(0);
            channel.pipeline().addFirst(handler);
        }
    }

    /** TLS could not be set up. {@code sentence} is an English message that explains why, and what to do. */
    record Broken(String sentence) implements TlsSetup {
        /** Creates an instance from an error, and stores the English message of that error. */
        public Broken(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** Returns the reason as an error code with message arguments, which can be formatted in English or German. */
        public Problem problem() {
            return ProblemSentences.problemOf(sentence);
        }
    }

    /** Prepares the setting. This may read certificate files, so do not call it on a UI thread. */
    static TlsSetup of(ClientTls tls) {
        return switch (tls.type()) {
            case OFF -> new Plain();
            case SYSTEM_ROOTS -> trusting(Authorities::ofThisJava);
            case CA_FILE -> trusting(() -> Authorities.in(((ClientTls.CaFile) tls).file()));
            case INSECURE ->
                built(SslContextBuilder.forClient()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE)
                        .endpointIdentificationAlgorithm(null));
        };
    }

    private static TlsSetup trusting(Trusted trusted) {
        try {
            X509ExtendedTrustManager trust = new ExplainingTrust(trusted.manager());
            return built(SslContextBuilder.forClient().trustManager(trust).endpointIdentificationAlgorithm("HTTPS"));
        } catch (IOException cannot) {
            return new Broken(Problem.from(cannot));
        }
    }

    /** Supplies the trust manager for server certificates. */
    interface Trusted {
        /**
         * Returns the trust manager.
         *
         * @throws IOException with a message for the user, if the trusted certificates cannot be loaded
         */
        X509ExtendedTrustManager manager() throws IOException;
    }

    private static TlsSetup built(SslContextBuilder builder) {
        try {
            return new Ready(builder.protocols(VERSIONS).build());
        } catch (SSLException cannot) {
            return new Broken(Problem.of("tls.setup", Problem.from(cannot)));
        }
    }
}
