package io.ticketing.app.operations.analysis.findings.generator.mixed;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.findings.generator.Run;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.Seeds;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares readers that start from the journal and a little history with the monitor, which has seen the whole run. */
@Tag("exhaustive")
class LateReadersTest {
    private static final int HISTORY_SECONDS = Integer.getInteger("ticketing.history", 90);

    private record Verdicts(long seed, List<String> monitor, List<String> late, List<String> withoutJournal) {}

    @Test
    void lateReadersInventNothingInHealthyTraffic() {
        assertThat(Seeds.first(1).mapToObj(seed -> play(new HealthyHours(420), seed, () -> 400)))
                .allSatisfy(found -> assertThat(found.late()).isSubsetOf(found.monitor()));
    }

    @Test
    @Tag("long")
    void mostLateReadersOfALongDisturbanceAgreeWithTheMonitor() {
        List<Verdicts> all = Seeds.first(Disturbance.values().length)
                .mapToObj(seed -> {
                    LongDisturbance story = new LongDisturbance(seed);
                    return play(story, seed, () -> story.onsetSeconds + 400);
                })
                .toList();
        long agreeing = all.stream()
                .filter(found -> found.late().equals(found.monitor()))
                .count();
        System.out.printf(
                Locale.ROOT,
                "Of %d late readers, %d agree with the monitor. Without the journal, %d do.%n",
                all.size(),
                agreeing,
                all.stream()
                        .filter(found -> found.withoutJournal().equals(found.monitor()))
                        .count());

        assertThat(4 * agreeing).isGreaterThanOrEqualTo(3L * all.size());
    }

    private static Verdicts play(Story story, long seed, IntSupplier arrivalSecond) {
        Arrival arrival = new Arrival(seed, arrivalSecond);
        Run run = World.follow(story, seed, arrival::accept);
        if (!arrival.verdicts.late().equals(arrival.verdicts.monitor())) {
            System.out.println(arrival.verdicts + "\n  " + run.notes());
        }
        return arrival.verdicts;
    }

    private static final class Arrival {
        private final Analysis monitor = Analysis.withoutTimelines(new AnalysisRequest(), _ -> 0);
        private final Monitored monitored = new Monitored(monitor);
        private final long seed;
        private final IntSupplier second;
        private Store store;
        private long nowNanos;
        private Verdicts verdicts;

        Arrival(long seed, IntSupplier second) {
            this.seed = seed;
            this.second = second;
        }

        void accept(Target target, SignalEntry entry) {
            if (verdicts != null) {
                return;
            }
            if (VirtualTime.secondsAt(entry.atNanos()) >= second.getAsInt()) {
                verdicts = new Verdicts(seed, verdictOf(monitor), verdictOfNew(true), verdictOfNew(false));
                return;
            }
            nowNanos = entry.atNanos();
            if (store == null) {
                store = Store.onCallingThread(() -> nowNanos);
                var _ = store.listen((state, changes) -> monitored.accept(state, changes, nowNanos));
                store.dispatch(new Action.TargetChosen(target, false));
            }
            store.dispatch(new Action.Observed(target, entry.node(), entry.signal()));
        }

        private List<String> verdictOfNew(boolean hasJournal) {
            return verdictOf(monitored.arrive(new AnalysisRequest(), HISTORY_SECONDS, hasJournal));
        }

        private List<String> verdictOf(Analysis analysis) {
            var _ = analysis.diagnoseNow(nowNanos);
            return new Findings(analysis.assess(nowNanos)).verdict();
        }
    }
}
