package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.drills.plans.PlannedRequest;
import io.ticketing.app.drills.plans.RepeatedPlan;
import io.ticketing.app.drills.plans.RequestOutcome;
import io.ticketing.app.drills.plans.SavedTest;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.timeline.Downtime;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.KeyText;
import io.ticketing.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the parts of a test, and sums it up, in the current language. The window, the page and the terminal share it. */
public final class TestWords {
    private final Texts texts = Texts.forPackageOf(TestWords.class);
    private final TestRecord test;

    /** A figure with its label, and whether it needs a look. */
    public record Figure(String name, String value, boolean isBad) {}

    public TestWords(TestRecord test) {
        this.test = test;
    }

    /** Returns the request's number in the test, its kind and its key. */
    String name(RequestEntry entry) {
        String key = new RequestStatusFormatter(NameTable.EMPTY).subjectOf(entry);
        int number = (int) test.requests().stream()
                .filter(other -> other.id() <= entry.id())
                .count();
        String name = entry.isAcquire() && entry.origin().isHandover()
                ? texts.text("request.keep", number, key)
                : texts.text("request." + entry.kind(), number, key);
        return test.isStandIn(entry) ? texts.text("request.standin", name) : name;
    }

    /** Returns what became of the request in a few words, which are those of a plan. */
    String outcome(RequestEntry entry) {
        return entry.status() instanceof RequestStatus.Batch
                ? new RequestStatusFormatter(NameTable.EMPTY).of(entry.status())
                : words(test.outcomeOf(entry));
    }

    /** Like {@link #outcome}, but leaves out the first steps until the rest fits, because the end matters most. */
    String latestOutcome(RequestEntry entry, Predicate<String> fits) {
        String text = outcome(entry);
        List<RequestOutcome> steps = entry.status() instanceof RequestStatus.Batch ? List.of() : test.outcomeOf(entry);
        for (int first = 1; first < steps.size() && !fits.test(text); first++) {
            text = words(steps.subList(first, steps.size()));
        }
        return text;
    }

    private String words(List<RequestOutcome> outcomes) {
        return outcomes.stream().map(this::word).collect(Collectors.joining(", "));
    }

    private String word(RequestOutcome outcome) {
        return texts.text("outcome." + outcome);
    }

    /** Says what the changes of leader did to the request's wait and to its lock. It is empty if it had neither. */
    String fate(RequestEntry entry) {
        return Stream.concat(Fate.ofWait(entry, test).stream(), Fate.ofLock(entry, test).stream())
                .map(fate -> fateOf(fate, entry))
                .collect(Collectors.joining(" "));
    }

    private String fateOf(Fate fate, RequestEntry entry) {
        return texts.text("fate." + fate, Fate.survivedChanges(entry, test), Formats.unsigned(entry.fencingToken()));
    }

    String outage(Downtime outage) {
        Downtime.Kind kind = outage.kind();
        String length = texts.text("outage." + kind, outage.gap().length());
        return outage.gap().toNanos() >= test.now().nowNanos() ? texts.text("outage.lasting", length) : length;
    }

    /** Returns the figures that sum the test up. One that has nothing to count is left out. */
    public List<Figure> figures() {
        Optional<SavedTest> saved = test.repeated().map(RepeatedPlan::saved);
        List<Figure> figures = new ArrayList<>();
        figures.add(figure(
                texts.text("figure.faults"),
                Formats.count(test.faults().size() + (long) test.clientFaults().size())));
        figures.add(figure(
                texts.text("figure.leaders"),
                beside(
                        Formats.count(test.leaders().size()),
                        saved.flatMap(plan -> plan.leaderChanges().stream()
                                .mapToObj(Formats::count)
                                .findFirst()))));
        figures.add(figure(
                texts.text("figure.outage"),
                beside(
                        test.longestOutage().map(Formats::measured).orElse(texts.text("outage.none")),
                        saved.flatMap(SavedTest::longestOutage).map(Formats::measured))));
        addFates(texts.text("figure.locks"), entry -> Fate.ofLock(entry, test), figures);
        addFates(texts.text("figure.waits"), entry -> Fate.ofWait(entry, test), figures);
        check().ifPresent(figures::add);
        return figures;
    }

    private static Figure figure(String name, String value) {
        return new Figure(name, value, false);
    }

    private String beside(String value, Optional<String> saved) {
        return saved.map(before -> texts.text("figure.saved", value, before)).orElse(value);
    }

    private void addFates(String name, Function<RequestEntry, Optional<Fate>> fateOf, List<Figure> figures) {
        Map<Fate, Long> counts = test.requests().stream()
                .filter(entry -> !test.isStandIn(entry))
                .flatMap(entry -> fateOf.apply(entry).stream())
                .collect(Collectors.groupingBy(fate -> fate, TreeMap::new, Collectors.counting()));
        if (!counts.isEmpty()) {
            String value = counts.entrySet().stream()
                    .map(count -> counted(count.getKey(), count.getValue()))
                    .collect(Collectors.joining(", "));
            figures.add(new Figure(name, value, counts.containsKey(Fate.LOST)));
        }
    }

    private String counted(Fate fate, long count) {
        return texts.text("count." + fate, count);
    }

    /** Returns what the test clients have found, if any fault was measured or is being measured. */
    Optional<Figure> check() {
        DrillVerdict verdict = DrillVerdict.of(test.checks());
        if (verdict != DrillVerdict.WRONG && !test.unchecked().isEmpty()) {
            return Optional.of(figure(texts.text("figure.check"), texts.text("check.open")));
        }
        return Optional.of(new Figure(
                        texts.text("figure.check"), texts.text("check." + verdict), verdict == DrillVerdict.WRONG))
                .filter(_ -> !test.checks().isEmpty());
    }

    /** Says how the plan of this test is played, once it has been saved under this name. */
    public String howToPlay(String file, Shell shell) {
        FaultPlan plan = TestPlan.of(test);
        String command = shell.line("ticketing", "drill", "--plan", file);
        if (test.toNanos() - test.fromNanos()
                >= PlanReader.MAX_TIME.minusMinutes(1).toNanos()) {
            return texts.text("play.long");
        }
        if (plan.needsApplication()) {
            return texts.text(plan.faults().isEmpty() ? "play.empty" : "play.application", command);
        }
        String advice = texts.text(test.clientFaults().isEmpty() ? "play.alone" : "play.either", command);
        return plan.nodes() == test.lanes().size()
                ? advice
                : texts.text("play.resized", advice, plan.nodes(), test.lanes().size());
    }

    /** Says whether the repetition of a plan has gone like the saved test, followed by a sentence for each difference. */
    public List<String> comparison(RepeatedPlan plan) {
        List<String> details = Stream.concat(
                        plan.differences().stream().map(this::difference),
                        plan.unplayed().stream()
                                .map(fault -> texts.text(
                                        "repeat.unplayed",
                                        plan.faults().indexOf(fault) + 1,
                                        fault.planned().label(),
                                        fault.notExercised().orElseThrow())))
                .toList();
        long compared = plan.requests().stream()
                .filter(request -> !request.planned().expected().isEmpty())
                .count();
        String headline = details.isEmpty()
                ? texts.text(compared == 0 ? "repeat.uncompared" : "repeat.same", plan.name(), compared)
                : texts.text("repeat.differs", plan.name(), details.size());
        return Stream.concat(Stream.of(headline), details.stream()).toList();
    }

    String difference(RepeatedPlan.Compared request) {
        PlannedRequest planned = request.planned();
        return texts.text(
                planned.expected().isEmpty() ? "repeat.unsent" : "repeat.difference",
                request.number(),
                planned.verb(),
                KeyText.escaped(planned.key()),
                words(planned.expected()),
                words(request.outcome()));
    }
}
