package io.ticketing.server.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.ticketing.server.config.CertificatePair;
import io.ticketing.server.config.TlsFiles;
import io.ticketing.tls.TlsSetup;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The TLS of a server's ports. Once it watches, it takes up a renewed certificate within seconds: connections that are made from then on
 * have it. A renewal that cannot be used is told once, and the certificate of before stays. Thread-safe.
 */
public final class ServerTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final long LOOK_EVERY_SECONDS = 1;

    private final TlsFiles files;
    private final ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticketing-certificate").factory());
    private List<?> seen;
    private boolean isTakenUp = true;
    private volatile InUse inUse;

    private record InUse(List<X509Certificate> chain, SslContext context) {}

    private ServerTls(TlsFiles files, List<?> seen, InUse inUse) {
        this.files = files;
        this.seen = seen;
        this.inUse = inUse;
    }

    /**
     * With the certificate as it is now.
     *
     * @throws IOException with a sentence for people, if it cannot be used
     */
    public static ServerTls open(TlsFiles files) throws IOException {
        return new ServerTls(files, files.changeTimes(), load(files));
    }

    /** From now on looks for a renewal once a second, on a thread of its own, and runs the task there after each look. */
    public void watch(Runnable afterLook) {
        Runnable look = () -> {
            try {
                lookAgain();
                afterLook.run();
            } catch (RuntimeException | OutOfMemoryError failed) {
                // Thrown on, it would end all later looks without a word, and the certificate would run out.
                LOG.warn("cannot look for a renewed certificate: {}", failed.toString());
            }
        };
        var _ = watcher.scheduleWithFixedDelay(look, 0, LOOK_EVERY_SECONDS, TimeUnit.SECONDS);
    }

    private static InUse load(TlsFiles files) throws IOException {
        CertificatePair pair = CertificatePair.read(files);
        pair.incompatibility().ifPresent(LOG::warn);
        SslContext context = SslContextBuilder.forServer(pair.key(), pair.chain())
                .protocols(TlsSetup.VERSIONS)
                .build();
        return new InUse(pair.chain(), context);
    }

    /** Takes up a changed pair when it has rested from one look to the next: one that is being written is only half there. */
    void lookAgain() {
        List<?> now = files.changeTimes();
        if (!now.equals(seen)) {
            seen = now;
            isTakenUp = false;
        } else if (!isTakenUp) {
            isTakenUp = true;
            takeUp();
        }
    }

    private void takeUp() {
        try {
            inUse = load(files);
            LOG.info("the renewed certificate in {} is in use", files.certificate());
        } catch (IOException unusable) {
            LOG.warn("the certificate stays as it was: {}", unusable.getMessage());
        }
    }

    /** What a new connection is shown, the server's own certificate first; not what the files hold, if those cannot be used. */
    public List<X509Certificate> chain() {
        return inUse.chain();
    }

    /** Makes the channel speak TLS below all that it has. The caller limits the handshake's time. */
    public void secure(Channel channel) {
        SslHandler handler = inUse.context().newHandler(channel.alloc());
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addFirst(handler, new TlsClosing(handler));
    }

    @Override
    public void close() {
        watcher.shutdownNow();
    }
}
