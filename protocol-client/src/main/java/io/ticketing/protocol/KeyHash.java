package io.ticketing.protocol;

import java.util.concurrent.ThreadLocalRandom;

/**
 * Distributes keys over buckets with a hash that differs in each process, because clients could choose many keys with
 * the same {@link Key#hashCode}. The result may decide where a key is stored, but never the outcome of a request. This
 * class is thread-safe.
 */
public final class KeyHash {
    private static final long MULTIPLIER = ThreadLocalRandom.current().nextLong() | 1;

    private KeyHash() {}

    /**
     * Returns the key's bucket, from 0 to {@code buckets - 1}.
     *
     * @param ignoredLastBytes how many trailing bytes to ignore, 0 or more; keys that differ only in those bytes share
     *     a bucket
     */
    public static int bucketOf(Key key, int ignoredLastBytes, int buckets) {
        long hash = key.length();
        for (int i = 0; i < key.length() - ignoredLastBytes; i++) {
            hash = (Long.rotateLeft(hash, 29) ^ key.byteAt(i)) * MULTIPLIER;
        }
        return (int) (((hash >>> Integer.SIZE) * buckets) >>> Integer.SIZE);
    }
}
