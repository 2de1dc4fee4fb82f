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
    private static final long RESERVE = 448;

    private static final int MAX_SPARE_SEATS = 256;

    public static FileHandles ofThisProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? new FileHandles(unix.getMaxFileDescriptorCount(), unix.getOpenFileDescriptorCount())
                : new FileHandles(Long.MAX_VALUE, 0);
    }

    /**
     * Returns the limits with the connection limit lowered to what the file descriptors allow besides the spare seats.
     * If very few descriptors are free, clients get a quarter of the free ones.
     */
    public LockLimits fit(LockLimits wanted) {
        int connections = regularSeatsAmong(forClients(), wanted.connections());
        return new LockLimits(
                wanted.waitersPerKey(), wanted.waiters(), wanted.keys(), connections, wanted.pipelinedPerConnection());
    }

    /** Returns how many of the wanted connections a relay can pass, which needs two file descriptors for each. */
    public int fitRelayed(int wanted) {
        return regularSeatsAmong(forClients() / 2, wanted);
    }

    /** Returns how many {@linkplain Seats spare seats} the client ports of a server have beyond their limit. */
    public int spareSeats() {
        return spareSeatsAmong(forClients());
    }

    /** Returns how many {@linkplain Seats spare seats} a relay has beyond its limit. */
    public int relayedSpareSeats() {
        return spareSeatsAmong(forClients() / 2);
    }

    private static int regularSeatsAmong(long connections, int wanted) {
        return Math.clamp(connections - Seats.maxBeyondLimit(spareSeatsAmong(connections)), 1, wanted);
    }

    private static int spareSeatsAmong(long connections) {
        return Math.clamp(connections / 8, 1, MAX_SPARE_SEATS);
    }

    private long forClients() {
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
