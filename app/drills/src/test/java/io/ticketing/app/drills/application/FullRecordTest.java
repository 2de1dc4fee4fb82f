package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.FakeTraffic;
import io.ticketing.app.drills.faults.clients.FakeWorker.Flaw;
import io.ticketing.app.drills.plans.PatternCoverage;
import io.ticketing.app.drills.plans.PatternUse;
import io.ticketing.app.drills.plans.PlanReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the verdict on an application that is so fast that the relay keeps only its last seconds. */
class FullRecordTest {
    private static ApplicationRun play(int kept, Flaw ofLedger, Flaw ofJob) throws Exception {
        FakeDrill drill = new FakeDrill(new FakeTraffic(kept));
        for (int pid = 1; pid <= 2; pid++) {
            drill.start(pid, ofLedger).useKey("ledger");
        }
        drill.start(1, ofJob).useKey("invoices").restFor(Duration.ofSeconds(3));
        drill.start(3, Flaw.RUNS_ONCE).useKey("migration");
        return drill.play(PlanReader.builtIn());
    }

    private static List<PatternUse> uses(ApplicationRun run) {
        return run.patterns().stream().map(PatternCoverage::use).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80, 200})
    void aSlowJobStillGetsItsFaults(int kept) throws Exception {
        ApplicationRun run = play(kept, Flaw.NONE, Flaw.NONE);

        assertThat(run.applicationVerdict()).isEqualTo(ApplicationVerdict.PASSED);
        assertThat(run.patterns())
                .filteredOn(keys -> keys.use().isRegular() && keys.stalls() > 0 && keys.isInUse())
                .map(keys -> keys.use().pattern().text())
                .containsExactly("ledger", "invoices");
        assertThat(String.join("\n", RunText.of(run))).contains("counts can be too low");
    }

    @Test
    void requestsThatWereReadInTimeCountAsIfNoneWasDropped() throws Exception {
        ApplicationRun run = play(1_500, Flaw.NONE, Flaw.NONE);

        assertThat(run.activity().omitted()).isPositive();
        assertThat(uses(run)).isEqualTo(uses(play(100_000, Flaw.NONE, Flaw.NONE)));
        assertThat(new RunFormatter(run).applicationReason()).contains("No client fault hit migration");
    }

    @ParameterizedTest
    @ValueSource(ints = {80, 200})
    void aJobThatDiedLongAgoIsMissed(int kept) throws Exception {
        assertThat(play(kept, Flaw.NONE, Flaw.HANGS_ON_TIME_OUT).mistakes())
                .map(Mistake::kind)
                .containsExactly(Mistake.Kind.KEYS_ABANDONED);
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 80, 200})
    void theKeysOfAnErrorPathAreNotExpectedBack(int kept) throws Exception {
        assertThat(play(kept, Flaw.REPORTS_A_STALLED_RIVAL, Flaw.NONE).applicationVerdict())
                .isEqualTo(ApplicationVerdict.PASSED);
    }

    @Test
    void anOldWaitDoesNotMakeTheDroppedGrantsLookLikeARecovery() throws Exception {
        FakeDrill drill = new FakeDrill(new FakeTraffic(300));
        drill.start(1, Flaw.NONE).useKey("ledger");
        drill.traffic.acquire(drill.traffic.connect(1), "leader");

        ApplicationRun run = drill.play("{fault: delay-reply, after: 3s}, {fault: delay-reply, after: 120s}");

        assertThat(Recovery.allFrom(run.faults().getFirst(), run)).isEmpty();
        assertThat(Recovery.allFrom(run.faults().getLast(), run)).hasSize(1);
    }
}
