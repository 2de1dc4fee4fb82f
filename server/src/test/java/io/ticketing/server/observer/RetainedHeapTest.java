package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.PrimitiveIterator;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RetainedHeapTest {
    @Test
    void aPeakOfGarbageIsIgnoredButALastingRiseShows() {
        PrimitiveIterator.OfLong measured =
                LongStream.of(60, 93, 70, 95, 96, 20).iterator();
        RetainedHeap heap = new RetainedHeap(measured::nextLong);

        assertThat(LongStream.of(0, 5, 10, 15, 20, 25)
                        .map(seconds -> heap.bytesAt(TimeUnit.SECONDS.toNanos(seconds)))
                        .toArray())
                .containsExactly(60, 60, 70, 70, 95, 20);
    }
}
