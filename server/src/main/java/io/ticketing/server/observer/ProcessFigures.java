package io.ticketing.server.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.server.certificate.CertificateMonitor;
import java.util.concurrent.TimeUnit;

/**
 * Adds the statistics that do not come from the lock table, and renews them once a second. It reads no files. Use it
 * only on the observer port's thread.
 */
final class ProcessFigures {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CertificateMonitor certificates;
    private final RetainedHeap heap = RetainedHeap.ofThisProcess();
    private NodeFigures newest = NodeFigures.getDefaultInstance();
    private long dueNanos = Long.MIN_VALUE;

    ProcessFigures(CertificateMonitor certificates) {
        this.certificates = certificates;
    }

    NodeFigures.Builder addTo(NodeFigures.Builder figures) {
        long nowNanos = figures.getClock().getMonotonicNanos();
        if (nowNanos >= dueNanos) {
            dueNanos = nowNanos + EVERY_NANOS;
            NodeFigures.Builder next = NodeFigures.newBuilder().setHeapRetainedBytes(heap.bytesAt(nowNanos));
            certificates.mostUrgent().ifPresent(next::setCertificate);
            newest = next.build();
        }
        return figures.mergeFrom(newest);
    }
}
