package io.ticketing.testing;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs randomised tests with the same seeds every time. {@code -Dticketing.seed=N} runs only seed N, and
 * {@code -Dticketing.seeds=N} runs N seeds. {@code -Dticketing.firstSeed=N} begins at N instead of 0.
 */
public final class Seeds {
    private Seeds() {}

    /** Returns the first {@code count} seeds from 0, unless a system property selects others. */
    public static LongStream first(int count) {
        Long one = Long.getLong("ticketing.seed");
        long from = Long.getLong("ticketing.firstSeed", 0);
        return one == null ? LongStream.range(from, from + Long.getLong("ticketing.seeds", count)) : LongStream.of(one);
    }

    /** Runs the test once for each seed that {@link #first} returns, until one run fails. */
    public static void each(int count, Consumer<Random> test) {
        // Scramble the seed, because Random starts with nearly the same number for neighbouring seeds.
        each(first(count), seed -> test.accept(new Random(new SplittableRandom(seed).nextLong())));
    }

    /** Runs the test for each seed. A failure reports its seed. */
    public static void each(LongStream seeds, LongConsumer test) {
        seeds.forEach(seed -> {
            try {
                test.accept(seed);
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("Run it again with -Dticketing.seed=" + seed + ": " + failed, failed);
            }
        });
    }

    /** Picks a random element. A value that is listed twice is twice as likely. */
    public static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** Returns a list of random length, from 0 to {@code longest}. */
    public static <T> List<T> list(Random random, int longest, Supplier<T> element) {
        return Stream.generate(element).limit(length(random, 0, longest)).toList();
    }

    /**
     * Returns random bytes of a length within these inclusive bounds. Many bytes are 0, 1 or -1, as in length and count
     * fields.
     */
    public static byte[] bytes(Random random, int shortest, int longest) {
        byte[] bytes = new byte[length(random, shortest, longest)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(-1, 2) : random.nextInt());
        }
        return bytes;
    }

    /** Picks a random length. Short lengths are more likely, because they make a failure easier to read. */
    private static int length(Random random, int shortest, int longest) {
        return random.ints(2, shortest, longest + 1).min().orElseThrow();
    }
}
