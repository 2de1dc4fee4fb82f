package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the answers for different views cover the same time. */
class OneMomentTest {

    private final ScriptedLocks locks = new ScriptedLocks(7_200 * SECOND);
    private final FedInsight insight = new FedInsight();

    @ParameterizedTest
    @EnumSource
    void aHolderHasCausedAsMuchWaitingInBlockersAsInClients(TimeWindow window) {
        letAHolderHang(420);
        InsightSnapshot snapshot = insight.snapshot(InsightQuery.DEFAULT.withWindow(window), locks.script.now);

        assertThat(snapshot.blockers().worst().getFirst().causedNanos())
                .isEqualTo(causedByTheHost(snapshot))
                .isEqualTo(2 * Math.min(420 * SECOND, locks.script.now - window.beginNanos(locks.script.now)));
    }

    @Test
    void everythingStandsStillWhileTheServerIsNotSeen() {
        letAHolderHang(420);
        long lostNanos = locks.script.now;
        InsightSnapshot before = insight.snapshot(InsightQuery.DEFAULT, lostNanos);
        insight.link(false, lostNanos);
        InsightSnapshot later = insight.snapshot(InsightQuery.DEFAULT, lostNanos + 600 * SECOND);

        assertThat(before.seenAt(lostNanos + SECOND)).isEqualTo(lostNanos + SECOND);
        assertThat(later.seenAt(lostNanos + 600 * SECOND)).isEqualTo(lostNanos);
        assertThat(causedByTheHost(later)).isEqualTo(causedByTheHost(before));
        assertThat(later.blockers().worst().getFirst().causedNanos()).isEqualTo(causedByTheHost(before));
    }

    private void letAHolderHang(int seconds) {
        locks.script.leaseSeconds = 3_600;
        for (int round = 0; round < 40; round++) {
            locks.hold(5 + round % 2, "k").after(1).release("k");
        }
        locks.hold(1, "k").queue(2, "k").queue(3, "k");
        for (int second = 0; second <= seconds; second += 5) {
            locks.after(second == 0 ? 0 : 5);
            insight.accept(TestChanges.snapshot(locks.keys()), locks.script.now);
            insight.accept(TestChanges.events(locks.script.take()), locks.script.now);
        }
    }

    private static long causedByTheHost(InsightSnapshot snapshot) {
        return snapshot.clients().stream()
                .filter(client -> client.host().equals("10.0.3.1"))
                .findFirst()
                .orElseThrow()
                .balance()
                .recent()
                .get(Item.CAUSED_NANOS);
    }

    @Test
    void aBusyKeyKeepsItsWorstWaitAndItsHolderBeyondTheLimitOfATimeline() {
        locks.hold(1, "k").queue(2, "k").after(8).release("k").after(1).release("k");
        for (int round = 0; round < InsightLimits.DEFAULT.focusSpans() + 100; round++) {
            locks.script.after(SECOND / 100);
            locks.hold(3, "k").release("k");
        }
        insight.accept(TestChanges.events(locks.script.take()), locks.script.now);
        InsightQuery opened = InsightQuery.DEFAULT.withOpened(Optional.of(new Subject.OfKey(Key.of("k"))));

        assertThat(insight.snapshot(opened, locks.script.now).timeline().spans().subList(0, 2))
                .allMatch(span -> span.toNanos() - span.sinceNanos() == 8 * SECOND)
                .extracting(span -> span.kind() + " " + span.owner())
                .containsExactlyInAnyOrder("HOLD 1", "WAIT 2");
    }
}
