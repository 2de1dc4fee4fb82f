package io.ticketing.app.cli.servers;

import com.sun.management.OperatingSystemMXBean;
import io.ticketing.server.config.ServerSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Decides how much heap a built-in monitor may have without taking memory from its server. All sizes are in MiB.
 *
 * @param total the memory of the machine, or the limit of the container
 * @param available what the machine could give to a new process now
 * @param serverHeap the server's maximum heap
 */
record MonitorMemory(long total, long available, long serverHeap) {
    private static final long MIN_HEAP = 128;

    /** This is twice what a million keys need. */
    private static final long MAX_HEAP = 2_048;

    /** What Java needs beside its heap. */
    private static final long MONITOR_OVERHEAD = 160;

    private static final long SERVER_OVERHEAD = 256;

    static MonitorMemory now() {
        long total = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize() >> 20
                : Integer.MAX_VALUE;
        return new MonitorMemory(
                total, availableOnLinux().orElse(total), Runtime.getRuntime().maxMemory() >> 20);
    }

    /** Java reports only the free memory, of which the file cache leaves little. */
    private static Optional<Long> availableOnLinux() {
        try {
            return Files.readAllLines(Path.of("/proc/meminfo")).stream()
                    .filter(line -> line.startsWith("MemAvailable:"))
                    .map(line -> Long.parseLong(line.replaceAll("\\D", "")) >> 10)
                    .findFirst();
        } catch (IOException otherSystem) {
            return Optional.empty();
        }
    }

    /** The garbage collector's own tables grow with the heap. */
    private long room() {
        return Math.max(0, Math.min(available, total - serverHeap - serverHeap / 16 - SERVER_OVERHEAD));
    }

    /** Returns the monitor's maximum heap. The monitor has a copy of the server's keys, so it follows the server's. */
    long heap() {
        return Math.min(room() - MONITOR_OVERHEAD, Math.clamp(serverHeap, 2 * MIN_HEAP, MAX_HEAP));
    }

    /** Returns why there is no monitor, with the next step, if memory is too short for one. */
    Optional<String> shortage() {
        return heap() >= MIN_HEAP
                ? Optional.empty()
                : Optional.of("The built-in monitor stays off, because it needs " + (MIN_HEAP + MONITOR_OVERHEAD)
                        + " MiB of memory, and only " + room() + " MiB are left beside the server and its heap of "
                        + serverHeap
                        + " MiB. Locks are not affected, but no incidents are kept. Add memory, run \"ticketing"
                        + " monitor\" on another machine, or set " + ServerSettings.MONITOR.variable() + "=off.");
    }
}
