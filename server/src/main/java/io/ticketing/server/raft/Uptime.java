package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How long the machine has run: the one clock that outlasts a process and that nobody can set.
 *
 * @param boot tells this run of this machine from all others; empty where the system does not say, as all but Linux
 */
record Uptime(String boot, long nanos) {
    static final Uptime UNKNOWN = new Uptime("", 0);

    private static final long RESOLUTION_NANOS = 10_000_000L;

    static Uptime now() {
        try {
            // A container may be shown an uptime of its own, which then comes with a namespace of its own.
            String boot =
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
                            + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
            String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
            return new Uptime(boot, (long) (Double.parseDouble(seconds) * 1e9));
        } catch (IOException | NumberFormatException notTold) {
            return UNKNOWN;
        }
    }

    /** So much time has passed for certain. */
    long nanosSince(Uptime earlier) {
        return boot.equals(earlier.boot) ? Math.max(0, nanos - earlier.nanos - RESOLUTION_NANOS) : 0;
    }
}
