package io.ticketing.server.raft;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says who was refused at the TLS of the nodes' logs, and why. A node that is refused tries again many times a second: the same
 * is said again only after some minutes. Thread-safe.
 */
final class RefusedPeerLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedPeerLog.class);
    private static final long SAID_AGAIN_NANOS = 600_000_000_000L;
    private static final int REMEMBERED = 64;

    private final LongSupplier nanoTime;
    private final Map<String, Long> saidAtNanos = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
            return size() > REMEMBERED;
        }
    };
    private Optional<String> latest = Optional.empty();

    RefusedPeerLog(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** A peer was refused, or refused this node. */
    synchronized void add(String sentence) {
        latest = Optional.of(sentence);
        long now = nanoTime.getAsLong();
        Long before = saidAtNanos.get(sentence);
        if (before == null || now - before >= SAID_AGAIN_NANOS) {
            saidAtNanos.put(sentence, now);
            LOG.warn("{}", sentence);
        }
    }

    /** The newest, if there was any. */
    synchronized Optional<String> latest() {
        return latest;
    }
}
