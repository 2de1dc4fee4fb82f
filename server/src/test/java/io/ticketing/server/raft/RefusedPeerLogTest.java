package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.endtoend.LogLines;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RefusedPeerLogTest {
    private final AtomicLong nanos = new AtomicLong(-5);
    private final RefusedPeerLog refusals = new RefusedPeerLog(nanos::get);

    @Test
    void aMessageIsRepeatedOnlyAfterTenMinutes() {
        try (LogLines log = new LogLines()) {
            refusals.add("a");
            refusals.add("a");
            refusals.add("b");
            nanos.addAndGet(TimeUnit.MINUTES.toNanos(10) - 1);
            refusals.add("a");
            assertThat(log.lines()).containsExactly("a", "b");

            nanos.incrementAndGet();
            refusals.add("a");
            assertThat(log.lines()).containsExactly("a", "b", "a");
            assertThat(refusals.latest()).contains("a");
        }
    }
}
