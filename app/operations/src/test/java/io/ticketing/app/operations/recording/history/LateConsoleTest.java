package io.ticketing.app.operations.recording.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.generator.PlayedRun;
import io.ticketing.app.operations.analysis.findings.generator.Run;
import io.ticketing.app.operations.analysis.findings.generator.Sampling;
import io.ticketing.app.operations.analysis.findings.generator.Stories;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.Seeds;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Opens a console at a random moment of a generated run, over a slow link, and compares each of its results with what
 * really happened. Repeat one run with {@code -Dticketing.story=NAME -Dticketing.seed=N}.
 */
class LateConsoleTest {
    private static final long SECOND = 1_000_000_000L;

    /** The status bar calls data of this age current. */
    private static final long TOLERANCE_NANOS = 2 * SECOND;

    @Test
    void aConsoleThatIsOpenedDuringAHangSaysNothingFalse() {
        examine(List.of(Stories.named("hanging-holder")), 2);
    }

    @Test
    @Tag("exhaustive")
    void aConsoleThatIsOpenedAtAnyMomentOfAnyStorySaysNothingFalse() {
        examine(Stories.chosen(), 1);
    }

    private static void examine(List<Story> stories, int seeds) {
        assertAll(stories.stream()
                .flatMap(story -> Seeds.first(seeds).<Executable>mapToObj(seed -> new Console(story, seed)::watch)));
    }

    /** Does what {@link Backfill} does with its threads, in virtual time. */
    private static final class Console {
        private final Story story;
        private final long seed;
        private final Random random;
        private final AnalysisRequest request = new AnalysisRequest();
        private final Analysis rebuilt = new Analysis(request, _ -> 0);
        private final HistoryJoin join = new HistoryJoin(rebuilt);
        private final Store store = Store.onCallingThread(this::nowNanos);
        private Analysis analysis = new Analysis(request, _ -> 0);
        private boolean isLoading = true;
        private long nowNanos;
        private String which = "";

        Console(Story story, long seed) {
            this.story = story;
            this.seed = seed;
            random = new Random(seed * 31 + story.name().hashCode());
        }

        private long nowNanos() {
            return nowNanos;
        }

        void watch() throws IOException {
            Run run = PlayedRun.of(story, seed, Sampling.LIVE).run();
            RunTruth truth = new RunTruth(run);
            nowNanos = random.nextLong(run.signals().getFirst().atNanos() + SECOND, run.endNanos());
            SlowLink.Plan plan = SlowLink.Plan.random(random, nowNanos + SECOND / 100);
            long historyNanos = nowNanos + random.nextLong(40 * SECOND);
            which = "%s, seed %d (%s), %s, history at %d"
                    .formatted(story.name(), seed, run.notes(), plan, historyNanos);
            Deque<SignalEntry> signals = arriving(run, plan);
            open(run);
            for (long lookNanos = nowNanos; lookNanos < run.endNanos(); lookNanos += random.nextLong(SECOND)) {
                while (!signals.isEmpty() && signals.element().atNanos() <= lookNanos) {
                    SignalEntry next = signals.remove();
                    nowNanos = next.atNanos();
                    store.dispatch(new Action.Observed(run.target(), next.node(), next.signal()));
                }
                nowNanos = lookNanos;
                if (isLoading && nowNanos >= historyNanos && join.isReady(store.state(), nowNanos)) {
                    readHistory();
                }
                look(truth);
            }
            if (store.state().link().isLive() && nowNanos > plan.quickNanos() + 30 * SECOND && !isLoading) {
                assertThat(analysis.scope().loading())
                        .as("at the end of %s", which)
                        .isEmpty();
            }
        }

        private Deque<SignalEntry> arriving(Run run, SlowLink.Plan plan) {
            return new ArrayDeque<>(run.signals().stream()
                    .map(SignalEntry::node)
                    .distinct()
                    .flatMap(node -> SlowLink.of(node, run.signals(), plan, random).stream())
                    .sorted(Comparator.comparingLong(SignalEntry::atNanos))
                    .toList());
        }

        private void open(Run run) {
            analysis.setLoadingHistory(OptionalDouble.of(0));
            var _ = store.listen((state, changes) -> {
                analysis.accept(state, changes, nowNanos);
                if (isLoading) {
                    join.keep(new JoinedSteps.Step(state, changes, nowNanos));
                }
            });
            store.dispatch(new Action.TargetChosen(run.target(), false));
        }

        private void readHistory() throws IOException {
            Deque<SignalEntry> history = new ArrayDeque<>(
                    PlayedRun.of(story, seed, Sampling.HISTORY).run().signals());
            Store past = join.play(
                    () -> Optional.ofNullable(history.poll()), history.element().atNanos(), store.state());
            store.dispatch(new Action.HistoryRead(() -> true, join.earlier(), past));
            join.catchUp();
            analysis = rebuilt;
            isLoading = false;
        }

        private void look(RunTruth truth) {
            if (!truth.keysWithWaits().isEmpty()) {
                Key key = Seeds.oneOf(random, truth.keysWithWaits());
                request.query(query -> query.withFocus(new Subject.OfKey(key)));
            }
            analysis.refreshFully(nowNanos);
            InsightSnapshot shown = analysis.insight();
            DiagnosisScope scope = shown.diagnosis().scope();
            String where = "at %d of %s".formatted(nowNanos, which);
            long shownNanos = shown.analysedAt(nowNanos);

            assertThat(shown.timeline().spans())
                    .as("bars that never were, %s", where)
                    .noneMatch(bar -> !isTrue(bar, shownNanos, truth));
            assertThat(shown.blockers().worst().stream()
                            .flatMap(blocker -> blocker.keys().stream())
                            .flatMap(
                                    blocked -> Stream.ofNullable(blocked.state().holder())))
                    .as("blockers that have gone, %s", where)
                    .noneMatch(
                            holder -> !truth.wasHeld(holder.fencingToken(), shownNanos, shownNanos, TOLERANCE_NANOS));
            long longestNanos = truth.longestWaitNanos(nowNanos);
            assertThat(shown.activity().waitSeconds().values())
                    .as("waits that nobody had, %s", where)
                    .noneMatch(seconds -> seconds * SECOND - TOLERANCE_NANOS > longestNanos);
            checkWaiting(shown.activity().waiting().completeAt(shownNanos), truth, where);
            assertThat(shown.diagnosis()
                            .activeAndEnded()
                            .filter(finding -> finding.severity().isAtLeast(Severity.WARNING))
                            .filter(finding -> !truth.allows(finding, nowNanos))
                            .map(finding -> finding.kind().id() + " " + finding.subject()))
                    .as("invented warnings, %s", where)
                    .isEmpty();
            if (store.state().link().isLive() && (isLoading || nowNanos - shownNanos > TOLERANCE_NANOS)) {
                assertThat(scope.loading()).as("progress, %s", where).isPresent();
            }
        }

        /** The first slot was observed only in part, and a wait whose end was missed is booked a little too long. */
        private void checkWaiting(Series chart, RunTruth truth, String where) {
            for (int slot = chart.unobservedAtStart() + 1; slot < chart.values().size(); slot++) {
                long fromNanos = chart.nanosAt(slot);
                long toNanos = chart.nanosAt(slot + 1);
                double requests = chart.values().get(slot);
                if (!Double.isNaN(requests)) {
                    assertThat(requests)
                            .as("waiting from %d, %s", fromNanos, where)
                            .isBetween(
                                    0.8 * truth.fewestWaiting(fromNanos, toNanos) - 1,
                                    1.2 * truth.mostWaiting(fromNanos, toNanos) + 1);
                }
            }
        }

        /** A bar whose end was not seen is drawn to its latest possible end, and says so. */
        private static boolean isTrue(LockSpan bar, long shownNanos, RunTruth truth) {
            long toNanos = switch (bar.outcome()) {
                case LASTS -> Math.max(bar.toNanos(), shownNanos);
                case NOT_SEEN -> bar.fromNanos();
                default -> bar.toNanos();
            };
            return bar.kind() == LockSpan.Kind.HOLD
                    ? truth.wasHeld(bar.fencingToken(), bar.fromNanos(), toNanos, TOLERANCE_NANOS)
                    : truth.waited(bar.keys().getFirst(), bar.owner(), bar.fromNanos(), toNanos, TOLERANCE_NANOS);
        }
    }
}
