package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.diagnosis.FindingKind;
import io.ticketing.app.diagnosis.Severity;
import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.LineChart;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.insight.activity.Activity;
import io.ticketing.app.insight.activity.Marker;
import io.ticketing.app.insight.series.Series;
import io.ticketing.app.state.ServerFacts;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The overview's charts of server activity, such as waiters and grants, with descriptions of their markers. The charts
 * cover the last hour, or as much of it as is known. This class is immutable.
 */
public final class ActivityCharts {
    private static final List<Integer> SPANS_MINUTES = List.of(2, 5, 15, 30, 60);
    /** The maximum distance, as a fraction of the chart's width, at which the pointer selects a marker. */
    private static final double NEAR = 0.025;

    private final Texts texts = Texts.forPackageOf(ActivityCharts.class);
    private final OverviewSnapshot snapshot;
    private final int minutes;
    private final List<Note> notes;

    /** What a chart shows. */
    public enum Metric {
        WAITING(ThemeColour.WAITING),
        WAIT(ThemeColour.WAITING),
        HELD(ThemeColour.HELD),
        GRANTS(ThemeColour.ACCENT),
        REFUSALS(ThemeColour.EXPIRED);

        private final ThemeColour colour;

        Metric(ThemeColour colour) {
            this.colour = colour;
        }

        /** Returns the title in the current language. */
        public String title() {
            return Texts.forPackageOf(Metric.class).text("metric." + this);
        }
    }

    /** The kinds of marker, in the order of the legend. */
    private enum MarkerSymbol {
        FINDING("▲", ThemeColour.ALARM),
        LEADER("◆", ThemeColour.ACCENT),
        RESTART("●", ThemeColour.ALARM),
        FORCED("■", ThemeColour.TEXT),
        ELSEWHERE("□", ThemeColour.MUTED);

        private final String shape;
        private final ThemeColour colour;

        MarkerSymbol(String shape, ThemeColour colour) {
            this.shape = shape;
            this.colour = colour;
        }
    }

    /** A marker with its description and, if it has one, its key. */
    public record Note(LineChart.Marker marker, String description, Optional<Key> key) {}

    /** Chooses the span of the charts, and collects their markers. */
    public ActivityCharts(OverviewSnapshot snapshot) {
        this.snapshot = snapshot;
        Series any = series(Metric.WAITING);
        int unknown =
                (int) any.values().stream().takeWhile(value -> value.isNaN()).count();
        long knownNanos = (any.values().size() - unknown) * any.slotNanos();
        this.minutes = SPANS_MINUTES.stream()
                .filter(span -> TimeUnit.MINUTES.toNanos(span) >= knownNanos)
                .findFirst()
                .orElse(SPANS_MINUTES.getLast());
        this.notes = Stream.concat(
                        snapshot.insight().activity().markers().stream().map(this::note),
                        snapshot.allFindings().stream()
                                .filter(finding -> finding.severity().isAtLeast(Severity.WARNING)
                                        && finding.kind() != FindingKind.RESTART)
                                .map(this::note))
                .filter(note -> note.marker().wallMillis() >= fromMillis())
                .sorted(Comparator.comparingLong(note -> note.marker().wallMillis()))
                .toList();
    }

    private Note note(Marker marker) {
        return switch (marker) {
            case Marker.NewLeader leader ->
                note(leader.atNanos(), MarkerSymbol.LEADER, texts.text("note.leader", leader.node()), Optional.empty());
            case Marker.Restart restart ->
                note(
                        restart.atNanos(),
                        MarkerSymbol.RESTART,
                        texts.text(restart.keptLocks() ? "note.restart.kept" : "note.restart"),
                        Optional.empty());
            case Marker.ForcedRelease forced ->
                note(
                        forced.atNanos(),
                        forced.isCertain() ? MarkerSymbol.FORCED : MarkerSymbol.ELSEWHERE,
                        texts.text(
                                forced.isCertain() ? "note.forced" : "note.elsewhere",
                                snapshot.lookup().key(forced.key()),
                                snapshot.lookup().client(forced.address())),
                        Optional.of(forced.key()));
        };
    }

    private Note note(Finding finding) {
        String about = (snapshot.formatter().title(finding) + " " + KeyText.escaped(finding.subject())).strip();
        return note(
                finding.sinceNanos(),
                MarkerSymbol.FINDING,
                texts.text("note.finding", about),
                finding.keys().stream().findFirst());
    }

    private Note note(long atNanos, MarkerSymbol symbol, String words, Optional<Key> key) {
        return new Note(
                new LineChart.Marker(snapshot.now().wallMillisAt(atNanos), symbol.shape, symbol.colour),
                String.join(" ", symbol.shape, snapshot.time(atNanos), words),
                key);
    }

    private Series series(Metric metric) {
        Activity activity = snapshot.insight().activity();
        return switch (metric) {
            case WAITING -> activity.waiting();
            case WAIT -> activity.waitSeconds();
            case HELD -> activity.held();
            case GRANTS -> activity.grants();
            case REFUSALS -> activity.refusals();
        };
    }

    private long fromMillis() {
        return snapshot.now().nowWallMillis() - TimeUnit.MINUTES.toMillis(minutes);
    }

    /** Returns the chart of a metric, including the markers. */
    public LineChart chart(Metric metric) {
        ClockMapping now = snapshot.now();

        return new LineChart(
                series(metric).samples(now),
                fromMillis(),
                now.nowWallMillis(),
                metric.colour,
                notes.stream().map(Note::marker).toList(),
                metric == Metric.WAIT ? LineChart.Style.SECONDS : LineChart.Style.COUNTS);
    }

    /**
     * Returns the metric's current value, or NaN while no current data arrives from the server. The numbers of waiters
     * and held keys match those in the top bar, and the other metrics come from the chart's newest time interval.
     */
    public double now(Metric metric) {
        if (!snapshot.state().link().isLive()) {
            return Double.NaN;
        }
        ServerFacts facts = snapshot.state().facts();
        if (facts.statisticsNanos() == 0 || (metric != Metric.WAITING && metric != Metric.HELD)) {
            return chart(metric).valueAt(snapshot.now().nowWallMillis());
        }
        return metric == Metric.WAITING
                ? facts.figures().getWaiters()
                : facts.figures().getHeld();
    }

    /** Formats a value of the metric. An unknown value becomes a dash. */
    public static String formatValue(Metric metric, double value) {
        if (Double.isNaN(value)) {
            return "–";
        }
        if (metric == Metric.WAIT) {
            return value == 0 ? Formats.count(0) : Formats.duration(Math.round(value * TimeUnit.SECONDS.toNanos(1)));
        }
        boolean isRate = metric == Metric.GRANTS || metric == Metric.REFUSALS;
        return isRate && value > 0 && value < 10 ? Formats.decimal(value) : Formats.count(Math.round(value));
    }

    /** Returns the legend, which gives the time span of the charts and explains their markers. */
    public String legend() {
        String span =
                texts.text(snapshot.diagnosis().scope().isLoadingHistory() ? "legend.loading" : "legend", minutes);
        Stream<String> signs = Stream.of(MarkerSymbol.values())
                .filter(symbol ->
                        notes.stream().anyMatch(note -> note.marker().sign().equals(symbol.shape)))
                // A line must not break between a symbol and its meaning.
                .map(sign ->
                        String.join(" ", sign.shape, texts.text("sign." + sign)).replace(' ', '\u00a0'));
        return Stream.concat(Stream.of(span), signs).collect(Collectors.joining("   "));
    }

    /** Returns how far back the charts reach. */
    public long spanNanos() {
        return TimeUnit.MINUTES.toNanos(minutes);
    }

    /** Returns the markers, oldest first. */
    public List<Note> notes() {
        return notes;
    }

    Optional<Note> noteNear(long wallMillis) {
        ToLongFunction<Note> distance = note -> Math.abs(note.marker().wallMillis() - wallMillis);
        return notes.stream()
                .min(Comparator.comparingLong(distance))
                .filter(note -> distance.applyAsLong(note) <= NEAR * TimeUnit.MINUTES.toMillis(minutes));
    }

    long nanosAt(long wallMillis) {
        return snapshot.now().nowNanos()
                + TimeUnit.MILLISECONDS.toNanos(wallMillis - snapshot.now().nowWallMillis());
    }

    /** Returns all charts stacked vertically, for export. */
    Drawing drawing() {
        double title = 2 * Charts.EM;
        double each = 14 * Charts.EM;
        return Charts.over(
                legend(),
                fromMillis(),
                snapshot.now().nowWallMillis(),
                Charts.WIDTH,
                Metric.values().length * each,
                page -> {
                    double top = 0;
                    for (Metric metric : Metric.values()) {
                        DrawingBuilder builder = new DrawingBuilder(page.width(), each - title, page.em());
                        chart(metric).draw(builder);
                        page.text(0, top + title / 2, metric.title(), ThemeColour.TEXT);
                        page.put(builder.build(), 0, top + title);
                        top += each;
                    }
                });
    }
}
