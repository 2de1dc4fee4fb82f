package io.ticketing.server.observer;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Estimates how much of the heap is needed. Under load, G1 lets old garbage fill the heap almost completely for a few
 * seconds, so the estimate is the lowest of the recent measurements. This class is not thread-safe.
 */
final class RetainedHeap {
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier measure;
    private final ArrayDeque<Measurement> recent = new ArrayDeque<>();

    private record Measurement(long atNanos, long bytes) {}

    RetainedHeap(LongSupplier measure) {
        this.measure = measure;
    }

    static RetainedHeap ofThisProcess() {
        return new RetainedHeap(RetainedHeap::leftByLastCollection);
    }

    long bytesAt(long nowNanos) {
        recent.removeIf(one -> nowNanos - one.atNanos() >= RECENT_NANOS);
        recent.add(new Measurement(nowNanos, measure.getAsLong()));
        return recent.stream().mapToLong(Measurement::bytes).min().orElseThrow();
    }

    private static long leftByLastCollection() {
        boolean hasCollected = ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getCollectionCount() > 0);
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> leftIn(pool, hasCollected))
                .sum();
    }

    /** Java renews the old generation's collection usage only when it collects that generation, which may be hours ago or never. */
    private static long leftIn(MemoryPoolMXBean pool, boolean hasCollected) {
        boolean isOld = pool.getName().contains("Old") || pool.getName().contains("Tenured");
        MemoryUsage usage = isOld || !hasCollected ? pool.getUsage() : pool.getCollectionUsage();
        return usage == null ? 0 : usage.getUsed();
    }
}
