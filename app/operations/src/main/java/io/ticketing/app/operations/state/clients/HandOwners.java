package io.ticketing.app.operations.state.clients;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The owners of the acquires that a person sends from a console or a terminal. Their lower half begins with a fixed mark, because
 * only that half reaches observers on both wires. Any program can copy the mark, and about one in a million of the
 * published clients' owners has it by chance. So it is a hint, and must never turn a safeguard off.
 */
public final class HandOwners {
    private static final int MARK = 0xC0501;
    private static final int FREE_BITS = 12;
    private static final int FREE_MASK = (1 << FREE_BITS) - 1;

    private HandOwners() {}

    public static boolean isByHand(long owner) {
        return (int) owner >>> FREE_BITS == MARK;
    }

    /** Returns a thread-safe source of owners that form one {@link OwnerSeries}, and repeat after 4,096. */
    public static LongSupplier source(RandomGenerator random) {
        long series = random.nextLong(1, 1L << Integer.SIZE) << Integer.SIZE;
        AtomicInteger counter = new AtomicInteger(random.nextInt());
        return () -> series | Integer.toUnsignedLong((MARK << FREE_BITS) | (counter.incrementAndGet() & FREE_MASK));
    }
}
