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

/** What a choice of TLS comes to on this machine. */
public sealed interface TlsSetup {
    /** The versions that are spoken. */
    @SuppressWarnings("MutablePublicArray") // Released with this type.
    String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    /** Plain text. */
    record Plain() implements TlsSetup {}

    /** TLS. */
    record Ready(SslContext context) implements TlsSetup {
        /** Makes the channel speak TLS to this peer, below all else, which limits the handshake's time. */
        public void secure(Channel channel, HostPort peer) {
            SslHandler handler = context.newHandler(channel.alloc(), peer.host(), peer.port());
            handler.setHandshakeTimeoutMillis(0);
            channel.pipeline().addFirst(handler);
        }
    }

    /** It cannot be done; the sentence says why, and the next move. */
    record Broken(String sentence) implements TlsSetup {
        /** With the problem in English. */
        public Broken(Problem problem) {
            this(ProblemSentences.sentenceOf(problem));
        }

        /** With its code and parts, to be said in any language. */
        public Problem problem() {
            return ProblemSentences.problemOf(sentence);
        }
    }

    /** Reads what has to be read; not for the screen's thread. */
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

    /** Finds who vouches for servers, or says in a sentence why it cannot. */
    interface Trusted {
        /** Whom it found. */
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
