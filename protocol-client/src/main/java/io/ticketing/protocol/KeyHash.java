package io.ticketing.protocol;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Spreads keys over buckets, differently in each process: clients choose the keys, and could choose many of one
 * {@link Key#hashCode}. Only where a key is kept may depend on it, never an outcome. Safe for any thread.
 */
public final class KeyHash {
    private static final long MULTIPLIER = ThreadLocalRandom.current().nextLong() | 1;

    private KeyHash() {}

    /**
     * From 0 to below {@code buckets}.
     *
     * @param ignoredLastBytes 0 or more; keys that differ only in these share a bucket
     */
    public static int bucketOf(Key key, int ignoredLastBytes, int buckets) {
        long hash = key.length();
        for (int i = 0; i < key.length() - ignoredLastBytes; i++) {
            hash = (Long.rotateLeft(hash, 29) ^ key.byteAt(i)) * MULTIPLIER;
        }
        return (int) (((hash >>> Integer.SIZE) * buckets) >>> Integer.SIZE);
    }
}
