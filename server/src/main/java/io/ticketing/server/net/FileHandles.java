package io.ticketing.server.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.ticketing.server.config.LockLimits;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * The file descriptors of this process. Each connection uses one, and clients must not use up those that the Raft log,
 * the other nodes, observers and metrics need.
 *
 * @param limit the operating system's limit, or {@link Long#MAX_VALUE} if it has none
 * @param open the number in use before the server starts
 */
public record FileHandles(long limit, long open) {
    /**
     * The file descriptors kept back for the Raft log's files and for the maximum number of connections on all ports
     * other than the client ports.
     */
    private static final long RESERVE = 384;

    public static FileHandles ofThisProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? new FileHandles(unix.getMaxFileDescriptorCount(), unix.getOpenFileDescriptorCount())
                : new FileHandles(Long.MAX_VALUE, 0);
    }

    /**
     * Returns the limits with the connection limit lowered to the number of spare file descriptors. If very few
     * descriptors are free, clients get a quarter of the free ones.
     */
    public LockLimits fit(LockLimits wanted) {
        int connections = Math.clamp(spare(), 1, wanted.connections());
        return new LockLimits(
                wanted.waitersPerKey(), wanted.waiters(), wanted.keys(), connections, wanted.pipelinedPerConnection());
    }

    /** Returns how many of the wanted connections a relay can pass, which needs two file descriptors for each. */
    public int fitRelayed(int wanted) {
        return Math.clamp(spare() / 2, 1, wanted);
    }

    private long spare() {
        long free = limit - open;
        return Math.max(free - RESERVE, free / 4);
    }

    /** Returns a warning for the user if there are too few descriptors for the connection limit. */
    public Optional<String> shortageFor(LockLimits wanted) {
        int possible = fit(wanted).connections();
        return possible == wanted.connections()
                ? Optional.empty()
                : Optional.of("The system allows " + limit + " open files, so " + possible
                        + " clients can connect instead of " + wanted.connections()
                        + ". Raise \"ulimit -n\" (LimitNOFILE under systemd) to "
                        + (wanted.connections() + 2 * RESERVE + open) + ", or lower limits.connections.");
    }
}
