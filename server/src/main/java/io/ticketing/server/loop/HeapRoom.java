package io.ticketing.server.loop;

import io.ticketing.server.config.ServerConfig;
import io.ticketing.server.config.ServerSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The heap of this process, held against the keys that it may be given. Source: {@code docs/service.md}, memory.
 *
 * @param bytes the most that Java will take
 * @param historyBytes the most that the history takes of it
 * @param hasLog whether the server keeps its locks in a log, as a node does
 */
public record HeapRoom(long bytes, long historyBytes, boolean hasLog) {
    private static final String NEXT_MOVE = "Give Java more, as with JAVA_TOOL_OPTIONS=-Xmx2g, or lower limits.keys.";

    /** For short keys, without observers. */
    private static final long BYTES_A_KEY = 250;
    /** A leader has its table beside its replica. */
    private static final long BYTES_A_KEY_WITH_A_LOG = 400;
    /** The copy of the table that all observers of keys share, with its index by holder. */
    private static final long BYTES_AN_OBSERVED_KEY = 300;
    /** To know which keys an observer has been sent. */
    private static final long BYTES_A_SENT_KEY = 45;

    private static final String LOOK_AT_LESS =
            "Its locks are not affected. Look at less, as with ticketing keys --contended or a longer"
                    + " --prefix, or give the server more at its next start: JAVA_TOOL_OPTIONS=-Xmx2g.";

    /** For observers, when the heap has run out although {@link #shortageToShow} saw room: it takes all keys for short ones. */
    public static final String EXHAUSTED_BY_SHOWING =
            "The server has run out of memory while it showed its keys. " + LOOK_AT_LESS;

    /** The last words of a server whose heap has run out. */
    static String exhausted(@Nullable OutOfMemoryError error) {
        String which = error == null ? "" : " (" + error.getMessage() + ")";
        return "The server has run out of memory" + which + " and cannot go on. " + NEXT_MOVE;
    }

    /** For a server with this configuration in this process. */
    public static HeapRoom of(ServerConfig config) {
        return new HeapRoom(
                Runtime.getRuntime().maxMemory(),
                (long) config.settings().get(ServerSettings.HISTORY_MEMORY) << 20,
                config.log().isPresent());
    }

    /** A sentence for people, if it cannot hold as many keys as the limit allows. */
    public Optional<String> shortageToHold(int allowedKeys) {
        long needed = allowedKeys * bytesAKey();
        return bytes >= needed
                ? Optional.empty()
                : Optional.of("The heap has " + (bytes >> 20) + " MiB, and the " + allowedKeys
                        + " keys that are allowed need " + (needed >> 20)
                        + " MiB or more; a server that runs out of memory stops. " + NEXT_MOVE);
    }

    /**
     * A sentence for people, if it cannot show so many keys to observers as well as hold them.
     *
     * @param copiedKeys how many of them the observers look at
     * @param sentKeys how many of them the observers have been sent, all added up
     */
    public Optional<String> shortageToShow(int keys, long copiedKeys, long sentKeys) {
        // A heap that is too small for a full history may still show a few keys.
        long needed = Math.min(historyBytes, bytes / 4)
                + keys * bytesAKey()
                + copiedKeys * BYTES_AN_OBSERVED_KEY
                + sentKeys * BYTES_A_SENT_KEY;
        String which = copiedKeys < keys ? "even " + copiedKeys + " of its " + keys : "its " + keys;
        return bytes >= needed
                ? Optional.empty()
                : Optional.of("To show " + which + " keys the server would need " + Math.ceilDiv(needed, 1 << 20)
                        + " MiB of heap, and it has " + (bytes >> 20) + " MiB. " + LOOK_AT_LESS);
    }

    private long bytesAKey() {
        return hasLog ? BYTES_A_KEY_WITH_A_LOG : BYTES_A_KEY;
    }
}
