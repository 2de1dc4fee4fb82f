package io.ticketing.app.drill;

import io.ticketing.history.Violation.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** A result in words: figures with their names, in the order in which somebody asks for them. */
public final class ReportText {
    /** How it was measured, and how far it can be off. */
    public static final String METHOD =
            "Workers on this machine acquire and release through the client library; nothing is sent again behind their back. An"
                    + " outage is the longest time from the fault on between two grants as they came to the client; two workers"
                    + " ask for a new key each time, so that it does not count how long keys stay locked whose grants got lost on the"
                    + " way: that is in the outage of a key. The client"
                    + " tries a lost connection again after 100 ms, and asks again after 10 ms where nobody leads, so an"
                    + " outage can read up to about 150 ms longer than the cluster's own. Who leads is asked for every 50 ms."
                    + " A cut holds back what is sent over connections of this machine; they stay open, and new ones hear"
                    + " nothing. What was held back arrives once the cut is undone. Observer ports are never cut."
                    + " After the run every call and return is checked for a possible order (docs/history-checking.md).";

    private ReportText() {}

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
    public static List<Line> lines(DrillResult result) {
        List<Line> lines = new ArrayList<>();
        lines.add(new Line(
                "fault",
                "fault",
                result.injection().fault().words() + node(result.injection().slot())));
        lines.add(new Line("outage", "outage", millis(result.outageMillis())));
        lines.add(new Line("keyoutage", "longest outage of a key", millis(result.worstKeyOutageMillis())));
        lines.add(new Line("leader", "new leader after", millis(result.newLeaderMillis())));
        lines.add(new Line("grant", "first grant after", millis(result.firstGrantMillis())));
        if (result.undoneTenth().isPresent()) {
            lines.add(new Line("undone", "outage once it was undone", millis(result.undoneOutageMillis())));
        }
        lines.add(new Line("acquires", "acquires", counts(result.acquires())));
        lines.add(new Line("releases", "releases", counts(result.releases())));
        lines.add(wrongs(
                "tokens",
                "tokens that fell or came twice",
                result,
                Rule.TOKEN_FELL,
                Rule.TOKEN_TWICE,
                Rule.TOKEN_ZERO));
        lines.add(wrongs("holders", "two holders at once", result, Rule.TWO_HOLDERS));
        lines.add(wrongs("grantslost", "acknowledged grants lost", result, Rule.GRANT_LOST));
        lines.add(wrongs("releaseslost", "acknowledged releases lost", result, Rule.HELD_BY_NOBODY));
        lines.add(wrongs(
                "others", "other violations", result, Rule.RELEASED_UNGRANTED, Rule.RELEASED_TWICE, Rule.NO_ORDER));
        lines.add(new Line("checked", "operations checked", checked(result)));
        lines.add(new Line("before", "queue before", String.join(", ", result.queueBefore())));
        lines.add(new Line("after", "granted in this order", order(result)));
        return lines;
    }

    private static String order(DrillResult result) {
        return result.isOrderKnown()
                ? String.join(", ", result.queueAfter())
                : "not known: the queue did not last to the end of the drill";
    }

    /** Several runs in one: the middle of each time, between the shortest and the longest. Empty for a single run. */
    public static List<Line> summary(List<DrillResult> results) {
        if (results.size() < 2) {
            return List.of();
        }
        RunsSummary summary = RunsSummary.of(results);
        return List.of(
                new Line("runs", "runs", Integer.toString(summary.runs())),
                new Line("medianoutage", "median outage", words(summary.outage())),
                new Line("mediankeyoutage", "median longest outage of a key", words(summary.worstKeyOutage())),
                new Line("medianleader", "median new leader after", words(summary.newLeader())),
                new Line("mediangrant", "median first grant after", words(summary.firstGrant())),
                new Line("violations", "violations in all", Long.toString(summary.violations())));
    }

    private static String words(Median median) {
        return millis(median.middle()) + " (" + millis(median.lowest()) + " to " + millis(median.highest()) + ")";
    }

    private static String node(int slot) {
        return slot < 0 ? "" : ", node " + slot;
    }

    private static String millis(double millis) {
        return Double.isInfinite(millis) ? "never" : String.format(Locale.ROOT, "%,.0f ms", millis);
    }

    private static String millis(OptionalLong millis) {
        return millis(Median.orNever(millis));
    }

    private static String counts(Map<String, Long> counts) {
        return counts.entrySet().stream()
                .map(count -> String.format(Locale.ROOT, "%,d %s", count.getValue(), count.getKey()))
                .collect(Collectors.joining(", "));
    }

    private static Line wrongs(String id, String name, DrillResult result, Rule... rules) {
        long count = result.count(rules);
        return new Line(id, name, Long.toString(count), count > 0);
    }

    private static String checked(DrillResult result) {
        String number = String.format(Locale.ROOT, "%,d", result.operations());
        return result.unchecked().isEmpty() ? number : number + "; " + result.unchecked();
    }
}
