package io.ticketing.app.drill;

import io.ticketing.app.words.Texts;
import io.ticketing.history.Violation.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** A result in words: figures with their names, in the order in which somebody asks for them. */
public final class ReportText {
    /** For the command line and for files. */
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
        lines.add(line(
                "fault", fault(result.injection().fault(), result.injection().slot())));
        lines.add(line("outage", millis(result.outageMillis())));
        lines.add(line("keyoutage", millis(result.worstKeyOutageMillis())));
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
        lines.add(line("before", String.join(", ", result.queueBefore())));
        lines.add(line("after", order(result)));
        return lines;
    }

    private String order(DrillResult result) {
        return result.isOrderKnown() ? String.join(", ", result.queueAfter()) : texts.text("order.unknown");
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

    private String fault(Fault fault, int slot) {
        String what = texts.text("fault." + fault.label());
        return slot < 0 ? what : texts.text("at.node", what, slot);
    }

    private String millis(double millis) {
        return Double.isInfinite(millis) ? texts.text("never") : texts.text("millis", Math.round(millis));
    }

    private String millis(OptionalLong millis) {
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
