package io.ticketing.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The machine's uptime, which is the only clock that survives a process restart and cannot be set.
 *
 * @param boot identifies this boot of this machine; empty if it is unknown, as on all systems other than Linux
 */
record Uptime(String boot, long nanos) {
    static final Uptime UNKNOWN = new Uptime("", 0);

    private static final long RESOLUTION_NANOS = 10_000_000L;

    static Uptime now() {
        try {
            // A container may see its own uptime. It then also has its own PID namespace, so the namespace is part of
            // the boot id.
            String boot =
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
                            + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
            String seconds = Files.readString(Path.of("/proc/uptime")).split(" ", 2)[0];
            return new Uptime(boot, (long) (Double.parseDouble(seconds) * 1e9));
        } catch (IOException | NumberFormatException notTold) {
            return UNKNOWN;
        }
    }

    /** Returns a lower bound for the time since {@code earlier}, which is 0 after a reboot. */
    long nanosSince(Uptime earlier) {
        return boot.equals(earlier.boot) ? Math.max(0, nanos - earlier.nanos - RESOLUTION_NANOS) : 0;
    }
}
