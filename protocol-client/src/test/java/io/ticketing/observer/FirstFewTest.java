package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FirstFewTest {
    private final List<Integer> rows =
            new Random(1).ints(20_000, 0, 10_000).boxed().toList();

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 50, 20_000, Integer.MAX_VALUE})
    void returnsTheFirstElementsInSortedOrder(int max) {
        assertThat(FirstFew.of(rows.stream(), max, Comparator.naturalOrder()))
                .isEqualTo(rows.stream().sorted().limit(max).toList());
    }

    @Test
    void mostRowsAreComparedOnce() {
        AtomicInteger comparisons = new AtomicInteger();

        FirstFew.of(rows.stream(), 50, (one, other) -> {
            comparisons.incrementAndGet();
            return one.compareTo(other);
        });

        assertThat(comparisons).hasValueLessThan(2 * rows.size());
    }
}
