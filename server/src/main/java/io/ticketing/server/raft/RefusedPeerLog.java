package io.ticketing.server.raft;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs refused connections between nodes. A refused node retries many times a second, so the same message is repeated
 * only after ten minutes. This class is thread-safe.
 */
final class RefusedPeerLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedPeerLog.class);

    /** A refused node keeps reconnecting, and would otherwise fill the log with one message. */
    private static final long REPEAT_NANOS = 600_000_000_000L;

    private static final int REMEMBERED = 64;

    private final LongSupplier nanoTime;
    private final Map<String, Long> loggedAtNanos = new LinkedHashMap<>() {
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

    /** Records that this node refused a peer, or that a peer refused this node. */
    synchronized void add(String sentence) {
        latest = Optional.of(sentence);
        long now = nanoTime.getAsLong();
        Long before = loggedAtNanos.get(sentence);
        if (before == null || now - before >= REPEAT_NANOS) {
            loggedAtNanos.put(sentence, now);
            LOG.warn("{}", sentence);
        }
    }

    /** Returns the most recent message, if any. */
    synchronized Optional<String> latest() {
        return latest;
    }
}
