package io.ticketing.client;

import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Generates owner ids, the numbers that identify acquire requests, so that other clients are unlikely to use the same
 * ones. Each id is a random 64-bit base XOR a counter. This class is thread-safe. See {@code docs/wire.md}.
 */
public final class OwnerSource {
    private final long base;
    private final AtomicLong counter = new AtomicLong();

    /** Creates a source whose ids are derived from one number that this random generator supplies. */
    public OwnerSource(RandomGenerator random) {
        this.base = random.nextLong();
    }

    /** Returns a new owner id, which is an unsigned number. */
    public long next() {
        return base ^ counter.incrementAndGet();
    }
}
