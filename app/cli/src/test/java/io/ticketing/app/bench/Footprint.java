package io.ticketing.app.bench;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * What this process holds at an instant.
 *
 * @param heapBytes after a collection
 * @param files open ones, sockets among them; 0 where the system does not tell
 */
record Footprint(long second, long heapBytes, int threads, long files) {
    private static final double BYTES_PER_MB = 1024 * 1024;
    /** A collection never leaves quite the same: what the screen shows at that moment differs. */
    private static final double TOLERATED_GROWTH = 1.1;

    private static final int SLACK_MB = 4;
    private static final int SLACK_COUNT = 4;

    /** Collects garbage and looks. */
    static Footprint take(long second) {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getOpenFileDescriptorCount()
                : 0;
        return new Footprint(
                second,
                memory.getHeapMemoryUsage().getUsed(),
                ManagementFactory.getThreadMXBean().getThreadCount(),
                files);
    }

    double heapMb() {
        return heapBytes / BYTES_PER_MB;
    }

    /** What has grown from the first third, once it is warm, to the last; empty when nothing has. */
    static Optional<String> growth(List<Footprint> taken) {
        int third = taken.size() / 3;
        List<Footprint> first = taken.subList(Math.min(1, third), third + 1);
        List<Footprint> last = taken.subList(taken.size() - third - 1, taken.size());
        if (median(last, Footprint::heapBytes)
                > median(first, Footprint::heapBytes) * TOLERATED_GROWTH + SLACK_MB * BYTES_PER_MB) {
            return Optional.of("The heap after collection has grown.");
        }
        if (median(last, Footprint::threads) > median(first, Footprint::threads) + SLACK_COUNT) {
            return Optional.of("Threads have come and not gone.");
        }
        return median(last, Footprint::files) > median(first, Footprint::files) + SLACK_COUNT
                ? Optional.of("Files were opened and not closed.")
                : Optional.empty();
    }

    private static long median(List<Footprint> some, ToLongFunction<Footprint> value) {
        long[] sorted = some.stream().mapToLong(value).sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
