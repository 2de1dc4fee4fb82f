package io.ticketing.server.loop;

import io.ticketing.observer.WarningLevels;
import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates whether the heap is large enough for a number of keys. See "The heap" in
 * {@code docs/server-reference.md}.
 *
 * @param bytes the maximum heap size
 * @param historyBytes the maximum heap that the server's record of past lock events uses
 * @param hasLog whether the server stores its locks in a Raft log
 * @param journalBytes supplies the heap that the journal uses at present
 */
public record HeapEstimator(long bytes, long historyBytes, boolean hasLog, LongSupplier journalBytes) {
    private static final String ADVICE =
            "Increase the heap, for example with JAVA_TOOL_OPTIONS=-Xmx2g, or lower limits.keys.";

    /** The heap that one key needs, assuming that keys are short and no observer is connected. */
    private static final long BYTES_PER_KEY = 250;
    /**
     * The heap that one key needs in the copy of the lock table that all observers share, including that copy's index
     * by holder.
     */
    private static final long BYTES_PER_OBSERVED_KEY = 300;
    /** The heap needed to remember that a key has been sent to one observer. */
    private static final long BYTES_PER_SENT_KEY = 45;

    private static final String OBSERVER_ADVICE =
            "Its locks are not affected. Request fewer keys, for example with ticketing keys --contended or a longer"
                    + " --prefix, or restart the server with a larger heap: JAVA_TOOL_OPTIONS=-Xmx2g.";

    /**
     * The message for observers if the heap runs out while keys are sent to them. That can happen although
     * {@link #shortageToShow} found enough heap, because its estimate assumes short keys.
     */
    public static final String EXHAUSTED_BY_SHOWING =
            "The server ran out of memory while sending its keys to observers. " + OBSERVER_ADVICE;

    public HeapEstimator(long bytes, long historyBytes, boolean hasLog) {
        this(bytes, historyBytes, hasLog, () -> 0);
    }

    public HeapEstimator withJournal(LongSupplier usedBytes) {
        return new HeapEstimator(bytes, historyBytes, hasLog, usedBytes);
    }

    /** Returns the message with which a server stops after running out of memory. */
    static String exhausted(@Nullable OutOfMemoryError error) {
        String which = error == null ? "" : " (" + error.getMessage() + ")";
        return "The server has run out of memory" + which + " and must stop. " + ADVICE;
    }

    /** Returns an estimator for the maximum heap of this JVM and a server with this configuration. */
    public static HeapEstimator of(ServerConfig config) {
        return new HeapEstimator(
                Runtime.getRuntime().maxMemory(),
                (long) config.settings().get(ServerSettings.HISTORY_MEMORY) << 20,
                config.log().isPresent());
    }

    /** Returns a warning for the user if the heap cannot hold as many keys as the limit allows. */
    public Optional<String> shortageToHold(int allowedKeys) {
        long needed = allowedKeys * bytesPerKey();
        return bytes >= needed
                ? Optional.empty()
                : Optional.of("The heap has " + (bytes >> 20) + " MiB, but the limit of " + allowedKeys
                        + " keys needs at least " + (needed >> 20)
                        + " MiB. A server that runs out of memory stops. " + ADVICE);
    }

    /**
     * Returns a message for the user if the heap is too small to hold the keys and also send them to observers.
     *
     * @param copiedKeys the number of keys that observers subscribe to
     * @param sentKeys the number of keys sent to observers, summed over all observers
     */
    public Optional<String> shortageToShow(int keys, long copiedKeys, long sentKeys) {
        // Count at most a quarter of the heap for the record of past events, so that a server whose heap is too small
        // for the full record can still show a few keys.
        long needed = Math.min(historyBytes, bytes / 4)
                + journalBytes.getAsLong()
                + keys * bytesPerKey()
                + copiedKeys * BYTES_PER_OBSERVED_KEY
                + sentKeys * BYTES_PER_SENT_KEY;
        String which = copiedKeys < keys ? "even " + copiedKeys + " of its " + keys : "its " + keys;
        return bytes >= needed
                ? Optional.empty()
                : Optional.of("To show " + which + " keys the server would need " + Math.ceilDiv(needed, 1 << 20)
                        + " MiB of heap, but it has " + (bytes >> 20) + " MiB. " + OBSERVER_ADVICE);
    }

    private long bytesPerKey() {
        return hasLog ? WarningLevels.HEAP_BYTES_PER_LOGGED_KEY : BYTES_PER_KEY;
    }
}
