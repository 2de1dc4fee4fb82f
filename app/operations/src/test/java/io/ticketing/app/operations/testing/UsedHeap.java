package io.ticketing.app.operations.testing;

import java.lang.management.ManagementFactory;
import java.util.stream.LongStream;

/** Measures the heap that live objects take. */
public final class UsedHeap {
    private UsedHeap() {}

    /** The serial collector leaves some garbage in place, except in every fourth full collection. */
    public static long bytes() {
        return LongStream.range(0, 4).map(_ -> afterCollection()).min().orElseThrow();
    }

    private static long afterCollection() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
