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
 * Random tests that are the same in every run. {@code -Dticketing.seed=N} runs one seed alone, {@code -Dticketing.seeds=N} so
 * many.
 */
public final class Seeds {
    private Seeds() {}

    /** The seeds from 0 on: so many, unless the command line says otherwise. */
    public static LongStream first(int count) {
        Long one = Long.getLong("ticketing.seed");
        return one == null ? LongStream.range(0, Long.getLong("ticketing.seeds", count)) : LongStream.of(one);
    }

    /** Runs the test for each of the {@link #first} seeds, until one fails. */
    public static void each(int count, Consumer<Random> test) {
        // Mixed, since Randoms of neighbouring seeds begin with nearly the same number.
        each(first(count), seed -> test.accept(new Random(new SplittableRandom(seed).nextLong())));
    }

    /** Runs the test for each of these; a failure names its seed. */
    public static void each(LongStream seeds, LongConsumer test) {
        seeds.forEach(seed -> {
            try {
                test.accept(seed);
            } catch (AssertionError | RuntimeException failed) {
                throw new AssertionError("Run it again with -Dticketing.seed=" + seed + ": " + failed, failed);
            }
        });
    }

    /** One of these; what stands there twice comes twice as often. */
    public static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** From none to so many elements. */
    public static <T> List<T> list(Random random, int longest, Supplier<T> element) {
        return Stream.generate(element).limit(length(random, 0, longest)).toList();
    }

    /** Bytes of a length within these bounds, both included. Many are 0, 1 or -1, as in lengths and counts. */
    public static byte[] bytes(Random random, int shortest, int longest) {
        byte[] bytes = new byte[length(random, shortest, longest)];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(-1, 2) : random.nextInt());
        }
        return bytes;
    }

    /** Short ones are likelier: a failure is then easier to read. */
    private static int length(Random random, int shortest, int longest) {
        return random.ints(2, shortest, longest + 1).min().orElseThrow();
    }
}
