package io.ticketing.app.operations.analysis.findings.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.RefusalKind;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.generator.mixed.MixedStory;
import io.ticketing.app.operations.analysis.incidents.IncidentFormatter;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.AlarmSettings;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import io.ticketing.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Feeds the whole analysis with runs that have outages, gaps and jumps of the clocks, and asks it what the views ask. */
class NothingThrowsTest {
    private static final List<Threshold> THRESHOLDS = Stream.concat(
                    SavedThresholds.read(AlarmSettings.DEFAULT.everywhere()).stream(),
                    Stream.of(
                            new Threshold.Waiters(1),
                            new Threshold.WaitTime(VirtualTime.SECOND),
                            new Threshold.Share(RefusalKind.BUSY, 1, 60 * VirtualTime.SECOND),
                            new Threshold.Rate(RefusalKind.BUSY, 0.1, 10 * VirtualTime.SECOND),
                            new Threshold.Expiries(0, 60 * VirtualTime.SECOND),
                            new Threshold.LeaderChanges(0, 60 * VirtualTime.SECOND)))
            .toList();

    /** These stories have outages of their own, which the simulation cannot combine with others. */
    private static final Set<String> STOPPING_NODES = Set.of(
            "harmless-restart", "no-leader", "node-down", "orphaned-grant", "restart", "unreachable", "unseen-holder");

    /** The first seed at which each line has thrown. One run shows them all, because the analysis goes on after each. */
    private final Map<String, AssertionError> failures = new TreeMap<>();

    @Test
    void inAFewRuns() {
        play(Seeds.first(2));
    }

    @Test
    @Tag("exhaustive")
    @Tag("long")
    void inManyRuns() {
        play(Seeds.first(200));
    }

    private void play(LongStream seeds) {
        Seeds.each(seeds, seed -> new Session(seed).play());
        assertAll(failures.values().stream().<Executable>map(failure -> () -> {
            throw failure;
        }));
    }

    /** Any story, during which the whole service stops a few times. */
    private record WithOutages(Story story) implements Story {
        @Override
        public Setup adjust(Setup drawn, Dice dice) {
            return story.adjust(dice.chance(0.5) ? drawn.asCluster() : drawn, dice)
                    .withoutFailover();
        }

        @Override
        public void play(World world, Dice dice) {
            story.play(world, dice);
            if (!(story instanceof MixedStory) && STOPPING_NODES.stream().noneMatch(story.name()::startsWith)) {
                world.every(
                        () -> dice.between(45, 70),
                        () -> world.interrupt(dice.chance(0.5) ? dice.scale(0.5, 10) : dice.between(10, 40)));
            }
        }
    }

    private final class Session {
        private final long seed;
        private final Dice dice;
        private final AnalysisRequest request = new AnalysisRequest(InsightQuery.DEFAULT, THRESHOLDS);
        private final Analysis analysis = new Analysis(request, nanos -> nanos / 1_000_000);
        private final List<ReportedEvent> events = new ArrayList<>();
        private long nowNanos;

        Session(long seed) {
            this.seed = seed;
            dice = new Dice(new SplittableRandom(seed).nextLong());
            analysis.onFailure(this::note);
        }

        private void note(String part, Throwable bug) {
            String place = Stream.of(bug.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.ticketing"))
                    .findFirst()
                    .map(Object::toString)
                    .orElse(part);
            String message = "-Dticketing.seed=" + seed + " breaks " + part + " at " + place + ": " + bug;
            failures.putIfAbsent(place, new AssertionError(message, bug));
        }

        void play() {
            Story story = dice.chance(0.25) ? new MixedStory(seed) : dice.oneOf(Stories.chosen());
            Run run = World.play(new WithOutages(story), seed, Sampling.HISTORY);
            List<SignalEntry> signals = BadLink.disturb(run.signals(), dice);
            nowNanos = signals.getFirst().atNanos();
            Store store = Store.onCallingThread(() -> nowNanos);
            var _ = store.listen((state, changes) -> {
                changes.events().stream().limit(1).forEach(events::add);
                analysis.accept(state, changes, nowNanos);
            });
            store.dispatch(new Action.TargetChosen(run.target(), false));
            for (SignalEntry next : signals) {
                while (dice.chance(next.atNanos() - nowNanos > VirtualTime.SECOND ? 0.8 : 0.03)) {
                    nowNanos += (long) (dice.between(0, 1) * (next.atNanos() - nowNanos));
                    look();
                }
                nowNanos = next.atNanos();
                List<?> before = situation(store.state());
                store.dispatch(new Action.Observed(run.target(), next.node(), next.signal()));
                if (!situation(store.state()).equals(before) || dice.chance(0.02)) {
                    look();
                }
            }
        }

        /** Errors hide in the moments at which one of these has changed, and the rest has not followed yet. */
        private static List<?> situation(ConsoleState state) {
            return List.of(
                    state.link().getClass(),
                    state.tenure().map(Tenure::slot),
                    state.facts().figures().getTerm());
        }

        private void look() {
            if (!events.isEmpty() && dice.chance(0.5)) {
                request.query(query -> anyQuery(query, dice.oneOf(events)));
            }
            if (dice.chance(0.05)) {
                analysis.setLoadingHistory(dice.chance(0.2) ? OptionalDouble.of(0.5) : OptionalDouble.empty());
            }
            analysis.refreshAtRest(nowNanos);
            var _ = analysis.patternTotals(nowNanos);
            try {
                putIntoWords(analysis.insight().diagnosisWith(analysis.alarms()));
            } catch (RuntimeException bug) {
                note("the wording", bug);
            }
        }

        private InsightQuery anyQuery(InsightQuery before, ReportedEvent event) {
            List<Subject> subjects = new ArrayList<>(List.of(
                    new Subject.OfOwner(event.owner()),
                    new Subject.OfConnection(event.connection(), event.address()),
                    new Subject.OfAddress(ClientId.hostOf(event.address()))));
            event.keys().forEach(key -> subjects.add(new Subject.OfKey(key)));
            analysis.insight().patterns().forEach(row -> subjects.add(new Subject.OfPattern(row.pattern())));
            InsightQuery query = before.withWindow(dice.oneOf(List.of(TimeWindow.values())))
                    .withFocus(dice.oneOf(subjects))
                    .withOpened(Optional.of(dice.oneOf(subjects)).filter(_ -> dice.chance(0.5)))
                    .withSelected(event.keys().stream().findFirst())
                    .withClient(Optional.of(
                            new ClientScope(new Subject.OfAddress(ClientId.hostOf(event.address())), NameTable.EMPTY)))
                    .withExamined(event.keys());
            return dice.chance(0.03) && !event.keys().isEmpty()
                    ? query.withDeclared(anyDeclaration(event.keys().getFirst()))
                    : query;
        }

        private DeclaredKeys anyDeclaration(Key key) {
            String prefix = key.text().substring(0, Math.min(3, key.text().length()));
            Expectation expected = dice.chance(0.5)
                    ? Expectation.of(dice.oneOf(List.of(KeyUse.values())))
                    : Expectation.ofHold(Duration.ofMillis((long) dice.scale(1, 100_000)));
            return new DeclaredKeys(List.of(prefix), Map.of(prefix, expected));
        }

        private void putIntoWords(Diagnosis diagnosis) {
            ClockMapping now = new ClockMapping(nowNanos, 1_800_000_000_000L);
            FindingFormatter findings = new FindingFormatter(NameTable.EMPTY, now);
            IncidentFormatter incidents = new IncidentFormatter(NameTable.EMPTY, now);
            List<Object> words = new ArrayList<>();
            words.add(findings.scope(diagnosis.scope()));
            words.add(findings.coarseScope(diagnosis.scope()));
            words.add(findings.blindSpots(diagnosis.scope()));
            diagnosis
                    .activeAndEnded()
                    .limit(20)
                    .forEach(finding -> words.addAll(List.of(
                            findings.title(finding),
                            findings.summary(finding),
                            findings.harm(finding),
                            findings.brief(finding),
                            findings.advice(finding),
                            findings.period(finding),
                            finding.isActive() ? "" : findings.ending(finding))));
            analysis.incidents()
                    .forEach(incident -> words.addAll(List.of(
                            incidents.summary(incident),
                            incidents.advice(incident),
                            incidents.ending(incident.record()))));
            assertThat(words).doesNotContainNull();
        }
    }
}
