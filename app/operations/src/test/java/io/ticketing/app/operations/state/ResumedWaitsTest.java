package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResumedWaitsTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void onlyTheResumedOneOfThreeEqualRequestsIncludesItsEarlierWait() {
        EventScript script = new EventScript(0);
        for (int request = 0; request < 3; request++) {
            script.queued(7, "k").after(2 * SECOND).timedOut(7, 2_000, "k");
        }
        List<ReportedEvent> events = script.take();
        ReportedEvent second = events.get(2);
        WaitStart start = new WaitStart(QueuedRequest.of(second), second.sequence(), second.atNanos() - 60 * SECOND);
        ResumedWaits resumed = new ResumedWaits();

        resumed.accept(false, 0, List.of(start), events);

        assertThat(events).map(event -> resumed.waitedNanos(event) / SECOND).containsExactly(0L, 2L, 60L, 62L, 0L, 2L);
    }
}
