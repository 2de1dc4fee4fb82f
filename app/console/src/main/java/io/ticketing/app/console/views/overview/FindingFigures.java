package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Chooses and formats the figures of a card from the evidence of its finding. Any thread may use this class. */
final class FindingFigures {
    private static final int MAX_FIGURES = 6;

    /** A figure differs from its usual value from this factor on, in either direction. */
    private static final double UNUSUAL = 1.5;

    private static final Texts texts = Texts.forPackageOf(FindingFigures.class);

    private enum Unit {
        COUNT,
        TIME,
        SHARE,
        RATE;

        String format(double value) {
            return switch (this) {
                case COUNT -> Formats.count(Math.round(value));
                case TIME -> Formats.duration(Math.round(value * TimeUnit.SECONDS.toNanos(1)));
                case SHARE -> Formats.share(value);
                case RATE -> Formats.rate(value);
            };
        }
    }

    private enum When {
        ALWAYS,
        /** The evidence of other findings is that of their worst moment, at which a countdown means nothing any more. */
        PRESENT;

        boolean appliesTo(Finding finding) {
            return switch (this) {
                case ALWAYS -> true;
                case PRESENT -> finding.goesOn();
            };
        }
    }

    /**
     * A name in the evidence that becomes a figure, as a rule only if its value is above 0.
     *
     * @param comparisons the names of the values to compare it with
     */
    private record Row(String name, Unit unit, When when, List<String> comparisons) {}

    /** These say what is wrong. They come before what it costs. */
    private static final List<Row> ROWS = List.of(
            row("heldSeconds", Unit.TIME, When.ALWAYS, "usualHoldSeconds"),
            row("holdSeconds", Unit.TIME, When.ALWAYS, "usualHoldSeconds", "othersHoldSeconds"),
            row("waitSeconds", Unit.TIME, When.ALWAYS),
            row("share", Unit.SHARE, When.ALWAYS),
            row("failureShare", Unit.SHARE, When.ALWAYS),
            row("requestsPerSecond", Unit.RATE, When.ALWAYS, "usualRequestsPerSecond"),
            row("deadlocks", Unit.COUNT, When.ALWAYS),
            row("lastedSeconds", Unit.TIME, When.ALWAYS),
            row("withoutLeaderSeconds", Unit.TIME, When.ALWAYS),
            row("awaySeconds", Unit.TIME, When.ALWAYS),
            row("unseenSeconds", Unit.TIME, When.ALWAYS),
            row("held", Unit.COUNT, When.ALWAYS),
            row("levelsOffAt", Unit.COUNT, When.PRESENT),
            row("secondsToLimit", Unit.TIME, When.PRESENT),
            row("lateReleases", Unit.COUNT, When.ALWAYS),
            row("overlaps", Unit.COUNT, When.ALWAYS),
            row("longestHoldSeconds", Unit.TIME, When.ALWAYS),
            row("expiries", Unit.COUNT, When.ALWAYS),
            row("leaseSeconds", Unit.TIME, When.ALWAYS),
            row("tries", Unit.COUNT, When.ALWAYS),
            row("grantsToOthers", Unit.COUNT, When.ALWAYS),
            row("used", Unit.COUNT, When.ALWAYS),
            row("limit", Unit.COUNT, When.ALWAYS),
            row("refused", Unit.COUNT, When.ALWAYS),
            row("forgottenLocks", Unit.COUNT, When.ALWAYS),
            row("grantedAgain", Unit.COUNT, When.ALWAYS),
            row("unknownTokens", Unit.COUNT, When.ALWAYS));

    /** These say how it will go on. They come last. */
    private static final List<Row> OUTLOOK =
            List.of(row("leaseLeftSeconds", Unit.TIME, When.PRESENT), row("occurrences", Unit.COUNT, When.ALWAYS));

    private FindingFigures() {}

    private static Row row(String name, Unit unit, When when, String... comparisons) {
        return new Row(name, unit, when, List.of(comparisons));
    }

    /**
     * Returns the figures of a trouble. Its cost is never crowded out.
     *
     * @param elapsedNanos the time since the checks ran. The hold's age and its lease go on by it, as they do in the other views
     * @param countedAt says of which moment the cost is, unless that is the present
     */
    static List<Figure> of(Trouble trouble, long elapsedNanos, boolean isDetailed, String countedAt) {
        List<Figure> cost = costOf(trouble, isDetailed, countedAt);
        return Stream.of(
                        figuresOf(ROWS, trouble, elapsedNanos).limit(MAX_FIGURES - cost.size()),
                        cost.stream(),
                        figuresOf(OUTLOOK, trouble, elapsedNanos))
                .flatMap(figures -> figures)
                .limit(MAX_FIGURES)
                .toList();
    }

    private static Stream<Figure> figuresOf(List<Row> rows, Trouble trouble, long elapsedNanos) {
        Finding finding = trouble.finding();
        return rows.stream()
                .filter(row ->
                        !trouble.isToldByItsCauses() && row.when().appliesTo(finding) && value(finding, row.name()) > 0)
                .map(row -> new Figure(
                        texts.text("figure." + row.name()),
                        text(finding, row, elapsedNanos),
                        comparison(finding, row)));
    }

    /** Beside waiting or failed requests, the other totals belong to the details. So do those of a notice. */
    private static List<Figure> costOf(Trouble trouble, boolean isDetailed, String countedAt) {
        Finding finding = trouble.finding();
        Cost cost = trouble.severity() == Severity.NOTICE && !isDetailed ? Cost.NONE : trouble.cost();
        boolean isBrief = !isDetailed && cost.failed() + finding.waiting() > 0;
        List<Figure> figures = new ArrayList<>();
        // A queue whose requests time out is empty between their attempts, and the other figures must not jump then.
        if (finding.goesOn()
                && finding.countsWaiting()
                && finding.waiting() + finding.cost().failed() + finding.cost().waitedNanos() > 0) {
            figures.add(new Figure(texts.text("figure.waiting"), Formats.count(finding.waiting())));
        }
        if (!isBrief && cost.waitedNanos() > 0) {
            figures.add(new Figure(texts.text("figure.waited"), Formats.duration(cost.waitedNanos()), countedAt));
        }
        if (cost.failed() > 0) {
            figures.add(new Figure(texts.text("figure.failed"), Formats.count(cost.failed()), countedAt));
        }
        if (!isBrief && cost.refusedTries() > 0) {
            figures.add(new Figure(texts.text("figure.refusedTries"), Formats.count(cost.refusedTries()), countedAt));
        }
        return figures;
    }

    private static String text(Finding finding, Row row, long elapsedNanos) {
        double value = value(finding, row.name());
        long nanos = Math.round(value * TimeUnit.SECONDS.toNanos(1));
        return switch (When.PRESENT.appliesTo(finding) ? row.name() : "") {
            case "heldSeconds" -> Formats.seconds(nanos + elapsedNanos);
            case "leaseLeftSeconds" -> Formats.seconds(Math.max(0, nanos - elapsedNanos));
            default -> row.unit().format(value);
        };
    }

    private static String comparison(Finding finding, Row row) {
        if (row.name().equals("failureShare") && value(finding, "periodSeconds") > 0) {
            return texts.text("figure.period", Unit.TIME.format(Math.rint(value(finding, "periodSeconds"))));
        }
        double own = value(finding, row.name());
        return row.comparisons().stream()
                .filter(name -> value(finding, name) > 0)
                .filter(name -> own >= UNUSUAL * value(finding, name) || value(finding, name) >= UNUSUAL * own)
                .map(name -> texts.text("compared." + name, row.unit().format(value(finding, name))))
                .findFirst()
                .orElse("");
    }

    private static double value(Finding finding, String name) {
        return finding.evidence().getOrDefault(name, 0).doubleValue();
    }
}
