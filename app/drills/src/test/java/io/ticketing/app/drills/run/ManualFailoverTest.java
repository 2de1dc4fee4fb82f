package io.ticketing.app.drills.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.operations.state.ClusterObservations;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ManualFailoverTest {
    private static final long SECOND = 1_000_000_000L;

    private final List<DrillStep> asked = new ArrayList<>();
    private final Semaphore confirmations = new Semaphore(0);
    private Runnable operator = () -> {};
    private final ManualFailover failover = new ManualFailover(step -> step.ifPresent(this::follow), confirmations);

    private void follow(DrillStep step) {
        asked.add(step);
        operator.run();
    }

    @Test
    void detectsAStopAtTheLeadersLastReportAndThenItsRestart() throws InterruptedException {
        failover.onStatus(2, ClusterObservations.leads(2, 1, 1).build(), SECOND);
        operator =
                () -> failover.onStatus(0, ClusterObservations.follows(2, 1, 1).build(), 3 * SECOND);
        assertThat(failover.inject(PlacedFault.of(Fault.BY_HAND, 2), 2))
                .isEqualTo(new Injection(Fault.BY_HAND, 2, SECOND));

        operator =
                () -> failover.onStatus(2, ClusterObservations.follows(0, 2, 1).build(), 9 * SECOND);
        failover.repair();
        assertThat(asked)
                .containsExactly(new DrillStep(DrillStep.Kind.STOP, 2), new DrillStep(DrillStep.Kind.START, 2));
    }

    @Test
    void whileTheLeaderStillLeadsOnlyAConfirmationEndsTheWait() throws InterruptedException {
        long before = System.nanoTime();
        failover.onStatus(2, ClusterObservations.leads(2, 1, 1).build(), before - SECOND);
        operator = confirmations::release;

        assertThat(failover.inject(PlacedFault.of(Fault.BY_HAND, 2), 2).atNanos())
                .isGreaterThanOrEqualTo(before);
    }
}
