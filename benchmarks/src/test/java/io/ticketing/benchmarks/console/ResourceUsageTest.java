package io.ticketing.benchmarks.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ResourceUsageTest {
    private static final long MB = 1024 * 1024;

    @Test
    void aFluctuatingHeapIsNotReported() {
        assertThat(ResourceUsage.growth(run(minute -> 60 * MB + minute % 3 * 4 * MB, _ -> 40, _ -> 90)))
                .isEmpty();
    }

    @Test
    void aHeapThatGrowsByAMegabyteAMinuteIsReported() {
        assertThat(ResourceUsage.growth(run(minute -> 60 * MB + minute * MB, _ -> 40, _ -> 90)))
                .hasValueSatisfying(message -> assertThat(message).contains("heap"));
    }

    @Test
    void leakedThreadsAndFilesAreReported() {
        assertThat(ResourceUsage.growth(run(_ -> 60 * MB, minute -> 40 + minute, _ -> 90)))
                .hasValueSatisfying(message -> assertThat(message).contains("Threads"));
        assertThat(ResourceUsage.growth(run(_ -> 60 * MB, _ -> 40, minute -> 90 + minute)))
                .hasValueSatisfying(message -> assertThat(message).contains("Files"));
    }

    private static List<ResourceUsage> run(LongUnaryOperator heap, LongUnaryOperator threads, LongUnaryOperator files) {
        return LongStream.rangeClosed(1, 30)
                .mapToObj(minute -> new ResourceUsage(
                        60 * minute,
                        heap.applyAsLong(minute),
                        (int) threads.applyAsLong(minute),
                        files.applyAsLong(minute)))
                .toList();
    }
}
