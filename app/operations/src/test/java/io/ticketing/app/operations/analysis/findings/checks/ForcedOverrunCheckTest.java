package io.ticketing.app.operations.analysis.findings.checks;

import static io.ticketing.app.operations.analysis.findings.FindingKind.HANGING_HOLDER;
import static io.ticketing.app.operations.analysis.findings.FindingKind.LEASE_OVERRUN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForcedOverrunCheckTest {
    private final Scene scene = Scene.ofCluster();
    private final Actor holder = scene.usuallyHeld("ledger", 0.1).leasing(3_600);
    private final Actor other = scene.client().waiting(900);
    private final Actor operator = scene.client();

    private void hangUntilReleasedByForce() {
        holder.take("ledger");
        scene.run(1);
        other.hold("ledger", 0.1);
        scene.run(40);
        operator.releaseFor(holder);
        scene.run(2);
        scene.explainRelease(holder, "hangs", true);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 1_800})
    void theFindingBeginsAtTheForceReleaseAndBlamesNoLease(int asleepSeconds) {
        hangUntilReleasedByForce();
        scene.run(asleepSeconds);
        scene.findings().assertSeverity(LEASE_OVERRUN, null);

        holder.release();
        scene.run(3);

        Finding finding = scene.findings()
                .assertSeverity(LEASE_OVERRUN, Severity.CRITICAL)
                .only(LEASE_OVERRUN);
        assertThat((scene.assess().at().nowNanos() - finding.sinceNanos()) / 1e9)
                .isBetween(asleepSeconds + 4.0, asleepSeconds + 6.0);
        assertThat(scene.findings().text(LEASE_OVERRUN))
                .contains("10.0.3.1 went on with ledger", "had another holder", "“ann”", "“hangs”")
                .doesNotContain("a lease of", "somebody else");
        assertThat(scene.assess().patterns()).noneMatch(pattern -> pattern.fit() == LeaseFit.TOO_SHORT);
        assertThat(scene.findings().endedKinds()).contains(HANGING_HOLDER);
        assertThat(scene.incidents())
                .anyMatch(
                        incident -> incident.isCritical() && !incident.subject().isEmpty());

        scene.run(120);
        assertThat(scene.findings().assertSeverity(LEASE_OVERRUN, null).endedKinds())
                .contains(LEASE_OVERRUN);
    }

    @Test
    void aHolderThatHasReconnectedAfterAFailoverIsRecognised() {
        hangUntilReleasedByForce();
        scene.failOver(2);
        scene.run(60);
        holder.reconnect();
        holder.release();
        scene.run(3);

        assertThat(scene.findings()
                        .assertSeverity(LEASE_OVERRUN, Severity.CRITICAL)
                        .text(LEASE_OVERRUN))
                .contains("somebody else");
    }

    @Test
    void theKeysOfOnePatternAreOneFinding() {
        List<Actor> workers = scene.clients(3);
        for (int shard = 0; shard < workers.size(); shard++) {
            Actor worker = workers.get(shard);
            worker.take("shard:" + shard);
            scene.run(1);
            operator.releaseFor(worker);
            scene.run(2);
            scene.explainRelease(worker, "", true);
        }
        other.hold("shard:1", 0.1);
        scene.run(1);
        workers.forEach(Actor::release);
        scene.run(3);

        assertThat(scene.findings()
                        .assertSeverity(LEASE_OVERRUN, Severity.CRITICAL)
                        .text(LEASE_OVERRUN))
                .contains("shard:1", "3 locks, of which 1 is known");
    }

    @Test
    void itIsAWarningIfNobodyHasUsedTheKey() {
        holder.take("ledger");
        scene.run(1);
        operator.releaseFor(holder);
        scene.run(2);
        scene.explainRelease(holder, "", true);
        holder.release();
        scene.run(3);

        scene.findings().assertSeverity(LEASE_OVERRUN, Severity.WARNING);
    }
}
