package io.ticketing.benchmarks.console;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * The resources that this process uses at one moment.
 *
 * @param second the time since the run began
 * @param heapBytes the heap in use after a garbage collection
 * @param files the number of open files and sockets, or 0 if the operating system does not report it
 */
record ResourceUsage(long second, long heapBytes, int threads, long files) {
    private static final double BYTES_PER_MB = 1024 * 1024;
    /** The live heap varies a little with what the console shows at that moment, so 10 % of growth is tolerated. */
    private static final double TOLERATED_GROWTH = 1.1;

    private static final int SLACK_MB = 4;
    private static final int SLACK_COUNT = 4;

    /** Runs a garbage collection and then measures. */
    static ResourceUsage take(long second) {
        var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getOpenFileDescriptorCount()
                : 0;
        return new ResourceUsage(
                second,
                memory.getHeapMemoryUsage().getUsed(),
                ManagementFactory.getThreadMXBean().getThreadCount(),
                files);
    }

    double heapMb() {
        return heapBytes / BYTES_PER_MB;
    }

    /**
     * Compares the last third of the samples with the first third, without the very first sample. Returns a message
     * that names the resource that grew, or empty if none did.
     */
    static Optional<String> growth(List<ResourceUsage> samples) {
        int third = samples.size() / 3;
        List<ResourceUsage> first = samples.subList(Math.min(1, third), third + 1);
        List<ResourceUsage> last = samples.subList(samples.size() - third - 1, samples.size());
        if (median(last, ResourceUsage::heapBytes)
                > median(first, ResourceUsage::heapBytes) * TOLERATED_GROWTH + SLACK_MB * BYTES_PER_MB) {
            return Optional.of("The heap after collection has grown.");
        }
        if (median(last, ResourceUsage::threads) > median(first, ResourceUsage::threads) + SLACK_COUNT) {
            return Optional.of("Threads have leaked: their number has grown.");
        }
        return median(last, ResourceUsage::files) > median(first, ResourceUsage::files) + SLACK_COUNT
                ? Optional.of("Files have leaked: more of them are open.")
                : Optional.empty();
    }

    private static long median(List<ResourceUsage> samples, ToLongFunction<ResourceUsage> value) {
        long[] sorted = samples.stream().mapToLong(value).sorted().toArray();
        return sorted[sorted.length / 2];
    }
}
