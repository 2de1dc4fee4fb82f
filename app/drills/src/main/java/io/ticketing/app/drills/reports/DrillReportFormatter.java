package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.results.Median;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.TerminalFormats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.history.OperationText;
import io.ticketing.history.Violation;
import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats a drill's result as named lines, with the most important measurements first. */
public final class DrillReportFormatter {
    /** Formats in English, for the command line and for files that programs read. */
    public static final DrillReportFormatter ENGLISH = new DrillReportFormatter(
            Texts.forPackageOf(DrillReportFormatter.class).inEnglish(), Formats::measured);

    /** Formats what the command prints or puts into JUnit XML. Scripts may read it, so durations are in milliseconds. */
    public static final DrillReportFormatter TERMINAL =
            new DrillReportFormatter(ENGLISH.texts, TerminalFormats::millis);

    /** Formats in the current language of the console. */
    public static final DrillReportFormatter LOCALIZED =
            new DrillReportFormatter(Texts.forPackageOf(DrillReportFormatter.class), Formats::measured);

    private final Texts texts;
    private final Function<Duration, String> durations;

    private DrillReportFormatter(Texts texts, Function<Duration, String> durations) {
        this.texts = texts;
        this.durations = durations;
    }

    /** Returns a paragraph that explains how the measurements are taken. */
    public String method() {
        return texts.text("method");
    }

    /**
     * One formatted measurement.
     *
     * @param id a key that does not depend on the language, for callers that use their own labels
     * @param isBad whether the line reports a violation
     */
    public record Line(String id, String name, String value, boolean isBad) {
        public Line(String id, String name, String value) {
            this(id, name, value, false);
        }
    }

    /** Returns the lines for one run. */
    public List<Line> lines(DrillResult result) {
        List<Line> lines = new ArrayList<>();
        lines.add(line("fault", fault(result.injection())));
        undoLine(result).ifPresent(lines::add);
        result.otherFaults().forEach(other -> lines.add(line("other", otherFault(other, result.injection()))));
        lines.add(line("outage", millis(result.outageMillis())));
        lines.add(line("keyoutage", millis(result.worstKeyOutageMillis())));
        result.lockedKeys().ifPresent(count -> lines.add(line("locked", Integer.toString(count))));
        lines.add(line("leader", millis(result.newLeaderMillis())));
        result.leaderChanges().ifPresent(count -> lines.add(line("changes", Integer.toString(count))));
        lines.add(line(isEndured(result) ? "ended" : "grant", millis(result.firstGrantMillis())));
        if (result.undoneTenth().isPresent()) {
            lines.add(line("undone", millis(result.undoneOutageMillis())));
        }
        if (result.unexplainedPauseMillis().isPresent()) {
            lines.add(line("unexplained", millis(result.unexplainedPauseMillis())));
        }
        if (isEndured(result)) {
            lines.add(line("rate", rates(result)));
        }
        lines.add(line("acquires", counts(result.acquires())));
        lines.add(line("releases", counts(result.releases())));
        lines.add(violationLine("tokens", result, Rule.TOKEN_FELL, Rule.TOKEN_TWICE, Rule.TOKEN_ZERO));
        lines.add(violationLine("holders", result, Rule.TWO_HOLDERS));
        lines.add(violationLine("grantslost", result, Rule.GRANT_LOST));
        lines.add(violationLine("releaseslost", result, Rule.HELD_BY_NOBODY));
        lines.add(violationLine("others", result, Rule.RELEASED_UNGRANTED, Rule.RELEASED_TWICE, Rule.NO_ORDER));
        lines.add(line("checked", checked(result)));
        // The order of waiters is known only if the drill queued test waiters before the fault. A fault injected with a
        // click in the console comes without warning, so it has none.
        if (!result.queueBefore().isEmpty()) {
            lines.add(line("before", owners(result.queueBefore())));
            lines.add(line("after", order(result)));
        }
        return lines;
    }

    private String rates(DrillResult result) {
        OptionalLong after = result.rateAfterFault();
        return after.isPresent()
                ? texts.text("rate.undone", result.rateBeforeFault(), result.rateDuringFault(), after.getAsLong())
                : texts.text("rate", result.rateBeforeFault(), result.rateDuringFault());
    }

    /** The outage of an endured fault can come after many grants, so its end is not the first grant. */
    private static boolean isEndured(DrillResult result) {
        return result.injection().fault().isEndured();
    }

    /** Returns nothing for a fault that needs no undoing, or if an earlier release did not store the instant. */
    private Optional<Line> undoLine(DrillResult result) {
        Injection first = result.injection();
        boolean isKnown = first.undoneNanos().isPresent()
                || (first.lasts() && result.undoneTenth().isEmpty());
        return isKnown ? Optional.of(line("undoneafter", undoneAfter(first))) : Optional.empty();
    }

    private String undoneAfter(Injection fault) {
        return fault.lasts()
                ? texts.text("undone.not")
                : millis((fault.undoneNanos().orElseThrow() - fault.atNanos()) / 1e6);
    }

    private String otherFault(Injection other, Injection first) {
        double offsetMillis = (other.atNanos() - first.atNanos()) / 1e6;
        String begun = texts.text(
                offsetMillis < 0 ? "other.earlier" : "other.later", fault(other), millis(Math.abs(offsetMillis)));
        if (!other.fault().isUndone()) {
            return begun;
        }
        return other.lasts()
                ? texts.text("other.lasting", begun)
                : texts.text("other.undone", begun, undoneAfter(other));
    }

    private String order(DrillResult result) {
        return result.isOrderKnown() ? owners(result.queueAfter()) : texts.text("order.unknown");
    }

    /**
     * Returns the lines that summarize several runs, with the median and range of each time. The list is empty for a
     * single run.
     */
    public List<Line> summary(List<DrillResult> results) {
        if (results.size() < 2) {
            return List.of();
        }
        RunsSummary summary = RunsSummary.of(results);
        return List.of(
                line("runs", Integer.toString(summary.runs())),
                line("medianoutage", formatMedian(summary.outage())),
                line("mediankeyoutage", formatMedian(summary.worstKeyOutage())),
                line(
                        "runslocked",
                        texts.text("share", summary.runsWithLockedKeys(), summary.runsJudgedForLockedKeys())),
                line("medianleader", formatMedian(summary.newLeader())),
                line(isEndured(results.getFirst()) ? "medianended" : "mediangrant", formatMedian(summary.firstGrant())),
                line("violations", Long.toString(summary.violations())));
    }

    private String formatMedian(Median median) {
        return texts.text("range", millis(median.middle()), millis(median.lowest()), millis(median.highest()));
    }

    private Line line(String id, String value) {
        return new Line(id, texts.text("figure." + id), value);
    }

    /** Describes each fault of the result and the node that it affected. */
    String faults(DrillResult result) {
        return result.faults().stream().map(this::fault).collect(Collectors.joining("; "));
    }

    /** Describes the fault and the node that it affected. */
    public String fault(Injection injection) {
        if (injection.peer().isPresent()) {
            return texts.text(
                    injection.onLeader() ? "link.leader" : "link.followers",
                    injection.slot(),
                    injection.peer().getAsInt());
        }
        if (!injection.onLeader()) {
            return texts.text("at.follower", action(injection.placed()), injection.slot());
        }
        String what = withDelay(injection.fault().description(texts.language()), "delay.explained", injection.placed());
        return injection.slot() < 0 ? what : texts.text("at.node", what, injection.slot());
    }

    /** Returns a short label for the fault, suitable for a button. */
    public String action(Fault fault) {
        return texts.text("action." + fault.label());
    }

    /** Returns a short label for the fault, with its delay if it has one. */
    public String action(PlacedFault placed) {
        return withDelay(action(placed.fault()), "delay", placed);
    }

    private String withDelay(String what, String sentence, PlacedFault placed) {
        return placed.delay()
                .map(delay -> texts.text(sentence, what, durations.apply(delay)))
                .orElse(what);
    }

    /** Returns the verdict as a sentence. */
    public String verdict(DrillVerdict verdict) {
        return texts.text("verdict." + verdict);
    }

    Texts texts() {
        return texts;
    }

    Locale language() {
        return Locale.of(texts.text("language"));
    }

    String localize(Problem problem) {
        return texts.text("problem", problem);
    }

    /** Formats the operations that prove a violation, one on each line. */
    public String evidence(Violation violation) {
        long origin = violation.evidence().getFirst().callNanos();
        return violation.evidence().stream()
                .map(operation -> OperationText.line(operation, origin, language()))
                .collect(Collectors.joining("\n"));
    }

    /** Translates the word "owner". Results store entries such as "owner 1", which are part of the JSON format. */
    private String owners(List<String> queue) {
        return queue.stream()
                .map(owner -> owner.replace("owner", texts.text("owner")))
                .collect(Collectors.joining(", "));
    }

    /** Formats whole milliseconds with their unit, or "never" for infinity. */
    public String millis(double millis) {
        return Double.isInfinite(millis) ? texts.text("never") : durations.apply(Duration.ofMillis(Math.round(millis)));
    }

    /** Formats milliseconds with their unit, or "never" for an empty value. */
    public String millis(OptionalLong millis) {
        return millis(Median.orNever(millis));
    }

    private String counts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> texts.text("count", count.getValue(), texts.ofStored("outcome.", count.getKey())))
                .collect(Collectors.joining(", "));
    }

    private Line violationLine(String id, DrillResult result, Rule... rules) {
        long count = result.count(rules);
        return new Line(id, texts.text("figure." + id), Long.toString(count), count > 0);
    }

    private String checked(DrillResult result) {
        return result.unchecked()
                .map(why -> texts.text("checked.partly", result.operations(), why))
                .orElseGet(() -> texts.text("checked.all", result.operations()));
    }
}
