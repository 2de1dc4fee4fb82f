package io.ticketing.server.loop;

import io.ticketing.server.config.ServerConfig;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The heap of this process, held against the keys that it may be given. Source: {@code docs/service.md}, memory.
 *
 * @param bytes the most that Java will take
 */
public record HeapRoom(long bytes) {
    private static final String NEXT_MOVE = "Give Java more, as with JAVA_TOOL_OPTIONS=-Xmx2g, or lower limits.keys.";

    /** For short keys, without observers. */
    private static final long BYTES_A_KEY = 250;
    /** A leader has its table beside its replica. */
    private static final long BYTES_A_KEY_IN_A_CLUSTER = 400;

    /** The last words of a server whose heap has run out. */
    static String exhausted(@Nullable OutOfMemoryError error) {
        String which = error == null ? "" : " (" + error.getMessage() + ")";
        return "The server has run out of memory" + which + " and cannot go on. " + NEXT_MOVE;
    }

    /** As it is now. */
    public static HeapRoom ofThisProcess() {
        return new HeapRoom(Runtime.getRuntime().maxMemory());
    }

    /** A sentence for people, if it cannot hold as many keys as the limit allows. */
    public Optional<String> shortageFor(ServerConfig config) {
        int keys = config.limits().keys();
        long needed = keys * (config.cluster().isPresent() ? BYTES_A_KEY_IN_A_CLUSTER : BYTES_A_KEY);
        return bytes >= needed
                ? Optional.empty()
                : Optional.of("The heap has " + (bytes >> 20) + " MiB, and the " + keys + " keys that are allowed need "
                        + (needed >> 20) + " MiB or more; a server that runs out of memory stops. " + NEXT_MOVE);
    }
}
