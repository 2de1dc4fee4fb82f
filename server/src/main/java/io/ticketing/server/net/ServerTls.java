package io.ticketing.server.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.ticketing.server.auth.MonitorPass;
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
 * Provides TLS for a server's ports. After {@link #watch}, it reloads a renewed certificate within seconds and uses it
 * for new connections. If the renewed files are unusable, it logs one warning and keeps the old certificate. This class
 * is thread-safe.
 */
public final class ServerTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);
    private static final long CHECK_INTERVAL_SECONDS = 1;

    private final TlsFiles files;
    private final ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticketing-certificate").factory());
    private List<?> seen;
    private boolean isReloaded = true;
    private volatile InUse inUse;

    private record InUse(List<X509Certificate> chain, String digest, SslContext context) {}

    private ServerTls(TlsFiles files, List<?> seen, InUse inUse) {
        this.files = files;
        this.seen = seen;
        this.inUse = inUse;
    }

    /**
     * Loads the certificate.
     *
     * @throws IOException with a message for the user if the certificate is unusable
     */
    public static ServerTls open(TlsFiles files) throws IOException {
        return new ServerTls(files, files.changeTimes(), load(files));
    }

    /**
     * Starts a thread that checks for a renewed certificate once a second, and runs {@code afterLook} after each check.
     */
    public void watch(Runnable afterLook) {
        Runnable look = () -> {
            try {
                checkForRenewal();
                afterLook.run();
            } catch (RuntimeException | OutOfMemoryError failed) {
                // An exception would silently cancel all later checks, and the certificate would eventually expire.
                LOG.warn("cannot check for a renewed certificate: {}", failed.toString());
            }
        };
        var _ = watcher.scheduleWithFixedDelay(look, 0, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private static InUse load(TlsFiles files) throws IOException {
        CertificatePair pair = CertificatePair.read(files);
        pair.incompatibility().ifPresent(LOG::warn);
        SslContext context = SslContextBuilder.forServer(pair.key(), pair.chain())
                .protocols(TlsSetup.VERSIONS)
                .build();
        return new InUse(pair.chain(), MonitorPass.digestOf(pair.chain().getFirst()), context);
    }

    /**
     * Reloads changed files once they have stayed the same for two checks in a row, so that half-written files are not
     * loaded.
     */
    void checkForRenewal() {
        List<?> now = files.changeTimes();
        if (!now.equals(seen)) {
            seen = now;
            isReloaded = false;
        } else if (!isReloaded) {
            isReloaded = true;
            reload();
        }
    }

    private void reload() {
        try {
            inUse = load(files);
            LOG.info("the renewed certificate in {} is in use", files.certificate());
        } catch (IOException unusable) {
            LOG.warn("keeping the previous certificate: {}", unusable.getMessage());
        }
    }

    /**
     * Returns the chain that new connections get, with the server's own certificate first. It differs from the files if
     * those are unusable.
     */
    public List<X509Certificate> chain() {
        return inUse.chain();
    }

    /** Returns the digest of the certificate that new connections get. */
    public String digest() {
        return inUse.digest();
    }

    /** Adds TLS at the front of the channel's pipeline. The caller must enforce a handshake timeout. */
    public void secure(Channel channel) {
        SslHandler handler = inUse.context().newHandler(channel.alloc());
        handler.setHandshakeTimeoutMillis(0);
        channel.pipeline().addFirst(handler, new TlsCloseHandler(handler));
    }

    @Override
    public void close() {
        watcher.shutdownNow();
    }
}
