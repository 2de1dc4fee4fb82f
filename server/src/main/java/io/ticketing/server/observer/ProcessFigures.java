package io.ticketing.server.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.server.certificate.CertificateMonitor;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.concurrent.TimeUnit;

/**
 * Adds the statistics that do not come from the lock table, and renews them once a second. It reads no files. Use it
 * only on the observer port's thread.
 */
final class ProcessFigures {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CertificateMonitor certificates;
    private NodeFigures newest = NodeFigures.getDefaultInstance();
    private long dueNanos = Long.MIN_VALUE;

    ProcessFigures(CertificateMonitor certificates) {
        this.certificates = certificates;
    }

    NodeFigures.Builder addTo(NodeFigures.Builder figures) {
        long nowNanos = figures.getClock().getMonotonicNanos();
        if (nowNanos >= dueNanos) {
            dueNanos = nowNanos + EVERY_NANOS;
            NodeFigures.Builder next = NodeFigures.newBuilder()
                    .setHeapRetainedBytes(hasCollected() ? retainedBytes() : figures.getHeapUsedBytes());
            certificates.mostUrgent().ifPresent(next::setCertificate);
            newest = next.build();
        }
        return figures.mergeFrom(newest);
    }

    private static boolean hasCollected() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .anyMatch(collector -> collector.getCollectionCount() > 0);
    }

    private static long retainedBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(ProcessFigures::retainedBytes)
                .sum();
    }

    /** Java renews the old generation's collection usage only when it collects that generation, which may be hours ago or never. */
    private static long retainedBytes(MemoryPoolMXBean pool) {
        boolean isOld = pool.getName().contains("Old") || pool.getName().contains("Tenured");
        MemoryUsage usage = isOld ? pool.getUsage() : pool.getCollectionUsage();
        return usage == null ? 0 : usage.getUsed();
    }
}
