package io.ticketing.server.certificate;

import io.ticketing.observer.proto.CertificateFigures;
import io.ticketing.server.loop.Clocks;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Monitors the expiry of the certificates that a running server uses. A notice is logged whenever its text changes,
 * which is daily and, on the last day, hourly. An unchanged notice is repeated once a day. This class is thread-safe
 * and reads no files.
 */
public final class CertificateMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateMonitor.class);
    private static final long REPEAT_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Supplier<List<X509Certificate>> chain;
    private final List<CertificateDates> authorities;
    private final Clocks clocks;
    private final Map<CertificateNotice, Long> loggedAtNanos = new HashMap<>();

    /**
     * Creates a monitor.
     *
     * @param chain supplies the chain in use, with the server's own certificate first; empty without TLS
     * @param authorities the dates of the authorities as read at startup
     */
    public CertificateMonitor(
            Supplier<List<X509Certificate>> chain, List<CertificateDates> authorities, Clocks clocks) {
        this.chain = chain;
        this.authorities = List.copyOf(authorities);
        this.clocks = clocks;
    }

    /** Returns the dates of all certificates that are currently in use. */
    public List<CertificateDates> dates() {
        return Stream.concat(CertificateDates.ofChain(chain.get()).stream(), authorities.stream())
                .toList();
    }

    /** Returns a notice for each certificate that is invalid or expires soon. */
    public List<CertificateNotice> notices() {
        Instant now = clocks.wall().instant();
        return dates().stream().flatMap(dates -> dates.noticeAt(now).stream()).toList();
    }

    /** Returns the certificate that stops connections now, or else the one that ends first. It is empty without TLS. */
    public Optional<CertificateFigures> mostUrgent() {
        Instant now = clocks.wall().instant();
        List<CertificateDates> all = dates();
        return all.stream()
                .filter(one -> one.noticeAt(now)
                        .filter(CertificateNotice::stopsConnections)
                        .isPresent())
                .findFirst()
                .or(() -> all.stream().min(Comparator.comparing(CertificateDates::end)))
                .map(CertificateDates::figures);
    }

    /** Logs the notices that are due. It is safe to call this frequently. */
    public synchronized void logDue() {
        long nowNanos = clocks.nanoTime().getAsLong();
        List<CertificateNotice> notices = notices();
        loggedAtNanos.keySet().retainAll(notices);
        loggedAtNanos.values().removeIf(atNanos -> nowNanos - atNanos >= REPEAT_NANOS);
        for (CertificateNotice notice : notices) {
            if (loggedAtNanos.putIfAbsent(notice, nowNanos) == null) {
                LOG.atLevel(notice.stopsConnections() ? Level.ERROR : Level.WARN)
                        .log(notice.sentence());
            }
        }
    }
}
