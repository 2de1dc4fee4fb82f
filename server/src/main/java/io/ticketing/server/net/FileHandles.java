package io.ticketing.server.net;

import com.sun.management.UnixOperatingSystemMXBean;
import io.ticketing.server.config.LockLimits;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * The file handles of this process. Each connection takes one, and clients must not take those that the log, the other nodes,
 * observers and metrics need.
 *
 * @param limit what the system allows; {@link Long#MAX_VALUE} where it has no such limit
 * @param open in use before the server starts
 */
public record FileHandles(long limit, long open) {
    /** The most connections of all other ports together, and the files of the log. */
    private static final long RESERVE = 384;

    /** As it is now. */
    public static FileHandles ofThisProcess() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                        && unix.getMaxFileDescriptorCount() > 0
                ? new FileHandles(unix.getMaxFileDescriptorCount(), unix.getOpenFileDescriptorCount())
                : new FileHandles(Long.MAX_VALUE, 0);
    }

    /** The limits with no more connections than there are handles to spare; under a very low limit clients get a quarter. */
    public LockLimits fit(LockLimits wanted) {
        long free = limit - open;
        int connections = Math.clamp(Math.max(free - RESERVE, free / 4), 1, wanted.connections());
        return new LockLimits(
                wanted.waitersPerKey(), wanted.waiters(), wanted.keys(), connections, wanted.pipelinedPerConnection());
    }

    /** A sentence for people, if there are too few for these limits. */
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
