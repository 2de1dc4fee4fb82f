package io.ticketing.app.drill;

import io.ticketing.app.words.Texts;
import io.ticketing.history.OperationText;
import io.ticketing.history.Violation;
import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** A result in words: figures with their names, in the order in which somebody asks for them. */
public final class ReportText {
    /** For the command line and for files that programs read. */
    public static final ReportText ENGLISH =
            new ReportText(Texts.beside(ReportText.class).inEnglish());

    /** In the language of the moment. */
    public static final ReportText SPOKEN = new ReportText(Texts.beside(ReportText.class));

    private final Texts texts;

    private ReportText(Texts texts) {
        this.texts = texts;
    }

    /** How the figures come about. */
    public String method() {
        return texts.text("method");
    }

    /**
     * One figure.
     *
     * @param id for those who have names of their own for it
     * @param isBad whether it is something that no lock service may do
     */
    public record Line(String id, String name, String value, boolean isBad) {
        Line(String id, String name, String value) {
            this(id, name, value, false);
        }
    }

    /** All of them. */
    public List<Line> lines(DrillResult result) {
        List<Line> lines = new ArrayList<>();
        lines.add(line("fault", fault(result.injection())));
        lines.add(line("outage", millis(result.outageMillis())));
        lines.add(line("keyoutage", millis(result.worstKeyOutageMillis())));
        result.lockedKeys().ifPresent(count -> lines.add(line("locked", Integer.toString(count))));
        lines.add(line("leader", millis(result.newLeaderMillis())));
        lines.add(line("grant", millis(result.firstGrantMillis())));
        if (result.undoneTenth().isPresent()) {
            lines.add(line("undone", millis(result.undoneOutageMillis())));
        }
        lines.add(line("acquires", counts(result.acquires())));
        lines.add(line("releases", counts(result.releases())));
        lines.add(wrongs("tokens", result, Rule.TOKEN_FELL, Rule.TOKEN_TWICE, Rule.TOKEN_ZERO));
        lines.add(wrongs("holders", result, Rule.TWO_HOLDERS));
        lines.add(wrongs("grantslost", result, Rule.GRANT_LOST));
        lines.add(wrongs("releaseslost", result, Rule.HELD_BY_NOBODY));
        lines.add(wrongs("others", result, Rule.RELEASED_UNGRANTED, Rule.RELEASED_TWICE, Rule.NO_ORDER));
        lines.add(line("checked", checked(result)));
        // A fault by a click comes without warning, so that no queue was set up for it.
        if (!result.queueBefore().isEmpty()) {
            lines.add(line("before", owners(result.queueBefore())));
            lines.add(line("after", order(result)));
        }
        return lines;
    }

    private String order(DrillResult result) {
        return result.isOrderKnown() ? owners(result.queueAfter()) : texts.text("order.unknown");
    }

    /** Several runs in one: the middle of each time, between the shortest and the longest. Empty for a single run. */
    public List<Line> summary(List<DrillResult> results) {
        if (results.size() < 2) {
            return List.of();
        }
        RunsSummary summary = RunsSummary.of(results);
        return List.of(
                line("runs", Integer.toString(summary.runs())),
                line("medianoutage", words(summary.outage())),
                line("mediankeyoutage", words(summary.worstKeyOutage())),
                line(
                        "runslocked",
                        texts.text("share", summary.runsWithLockedKeys(), summary.runsJudgedForLockedKeys())),
                line("medianleader", words(summary.newLeader())),
                line("mediangrant", words(summary.firstGrant())),
                line("violations", Long.toString(summary.violations())));
    }

    private String words(Median median) {
        return texts.text("range", millis(median.middle()), millis(median.lowest()), millis(median.highest()));
    }

    private Line line(String id, String value) {
        return new Line(id, texts.text("figure." + id), value);
    }

    /** What was done to which node. */
    public String fault(Injection injection) {
        if (!injection.onLeader()) {
            return texts.text("at.follower", action(injection.fault()), injection.slot());
        }
        String what = texts.text("fault." + injection.fault().label());
        return injection.slot() < 0 ? what : texts.text("at.node", what, injection.slot());
    }

    /** In a word or three, as on a button. */
    public String action(Fault fault) {
        return texts.text("action." + fault.label());
    }

    /** Whether something was wrong, in a sentence. */
    public String verdict(Soundness soundness) {
        return texts.text("verdict." + soundness);
    }

    Texts texts() {
        return texts;
    }

    Locale language() {
        return Locale.of(texts.text("language"));
    }

    String said(Problem problem) {
        return texts.text("problem", problem);
    }

    /** The operations that show a violation, a line for each. */
    public String evidence(Violation violation) {
        long origin = violation.evidence().getFirst().callNanos();
        return violation.evidence().stream()
                .map(operation -> OperationText.line(operation, origin, language()))
                .collect(Collectors.joining("\n"));
    }

    /** Results have them as "owner 1", which JSON promises. */
    private String owners(List<String> queue) {
        return queue.stream()
                .map(owner -> owner.replace("owner", texts.text("owner")))
                .collect(Collectors.joining(", "));
    }

    /** Whole milliseconds with their unit. */
    public String millis(double millis) {
        return Double.isInfinite(millis) ? texts.text("never") : texts.text("millis", Math.round(millis));
    }

    /** The same, or "never". */
    public String millis(OptionalLong millis) {
        return millis(Median.orNever(millis));
    }

    private String counts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> texts.text("count", count.getValue(), texts.ofStored("outcome.", count.getKey())))
                .collect(Collectors.joining(", "));
    }

    private Line wrongs(String id, DrillResult result, Rule... rules) {
        long count = result.count(rules);
        return new Line(id, texts.text("figure." + id), Long.toString(count), count > 0);
    }

    private String checked(DrillResult result) {
        return result.unchecked()
                .map(why -> texts.text("checked.partly", result.operations(), why))
                .orElseGet(() -> texts.text("checked.all", result.operations()));
    }
}
