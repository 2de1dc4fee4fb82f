package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The overview's charts of server activity, such as waiters and grants, with descriptions of their markers. The charts
 * cover the part of the last hour that has data. They end with the newest complete time interval, so that they change
 * only once per point. This class is immutable.
 */
public final class ActivityCharts {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The maximum distance, as a fraction of the chart's width, at which the pointer selects a marker. */
    private static final double NEAR = 0.025;

    private final Texts texts = Texts.forPackageOf(ActivityCharts.class);
    private final OverviewSnapshot snapshot;
    private final Map<Metric, Series> series = new EnumMap<>(Metric.class);
    private final long fromNanos;
    private final long untilNanos;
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
        // The bundled font has all of these signs, so they appear on every system.
        FINDING("↓", ThemeColour.ALARM),
        LEADER("◊", ThemeColour.ACCENT),
        RESTART("↑", ThemeColour.ALARM),
        FORCED("×", ThemeColour.TEXT),
        ELSEWHERE("•", ThemeColour.MUTED);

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
        for (Metric metric : Metric.values()) {
            series.put(metric, completeSeries(metric));
        }
        Series any = series(Metric.WAITING);
        int first = any.unobservedAtStart();
        boolean hasData = first < any.values().size();
        long nowNanos = snapshot.now().nowNanos();
        this.untilNanos = hasData ? Math.min(nowNanos, any.nanosAt(any.values().size())) : nowNanos;
        this.fromNanos =
                hasData ? Math.min(any.nanosAt(first + 1), untilNanos - any.slotNanos()) : nowNanos - MINUTE_NANOS;
        // Each point stands at the end of its time interval, so the data begins one interval before the first point.
        long oldestMillis = snapshot.now().wallMillisAt(fromNanos - any.slotNanos());
        this.notes = Stream.concat(
                        snapshot.insight().activity().markers().stream().map(this::note),
                        snapshot.allFindings().stream()
                                .filter(finding -> finding.severity().isAtLeast(Severity.WARNING)
                                        && finding.kind() != FindingKind.RESTART)
                                .map(this::note))
                .filter(note -> note.marker().wallMillis() >= oldestMillis)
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
        String about = (snapshot.formatter().title(finding) + " "
                        + snapshot.formatter().subject(finding))
                .strip();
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
        return series.getOrDefault(metric, Series.NONE);
    }

    /** Returns the complete time intervals of a metric. The newest interval is included only until there is a line. */
    private Series completeSeries(Metric metric) {
        Series all = seriesUpToNow(metric);
        Series complete = all.completeAt(snapshot.insight().statisticsNanos());
        return complete.values().size() - complete.unobservedAtStart() < 2 ? all : complete;
    }

    private Series seriesUpToNow(Metric metric) {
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
        return snapshot.now().wallMillisAt(fromNanos);
    }

    private long untilMillis() {
        return snapshot.now().wallMillisAt(untilNanos);
    }

    /**
     * Returns whether these charts tell nothing that the drawn ones do not. Lines that only go on at the same height
     * are worth a new drawing once a minute.
     */
    boolean looksLike(ActivityCharts drawn) {
        long laterNanos = untilNanos - drawn.untilNanos;
        return laterNanos >= 0
                && laterNanos < MINUTE_NANOS
                && Stream.of(Metric.values()).allMatch(metric -> onlyProlongs(series(metric), drawn.series(metric)))
                && placeholder().equals(drawn.placeholder())
                && descriptions().equals(drawn.descriptions());
    }

    private static boolean onlyProlongs(Series next, Series drawn) {
        if (drawn.values().isEmpty() || next.slotNanos() != drawn.slotNanos() || next.fromNanos() < drawn.fromNanos()) {
            return next.equals(drawn);
        }
        long scrolled = (next.fromNanos() - drawn.fromNanos()) / next.slotNanos();
        int last = drawn.values().size() - 1;
        return IntStream.range(0, next.values().size())
                .allMatch(slot ->
                        next.values().get(slot).equals(drawn.values().get((int) Math.min(last, slot + scrolled))));
    }

    private List<String> descriptions() {
        return notes.stream().map(Note::description).toList();
    }

    /** Returns the text that a chart shows in place of its axes while there are too few points for a line. */
    Optional<String> placeholder() {
        if (!snapshot.insight().isAwaited() && snapshot.insight().missing().contains(Statistic.ACTIVITY)) {
            return Optional.of(texts.text("chart.missing"));
        }
        Series any = series(Metric.WAITING);
        return any.values().size() - any.unobservedAtStart() >= 2
                ? Optional.empty()
                : Optional.of(texts.text("chart.empty"));
    }

    /** Draws a metric's chart, or else the placeholder, because empty axes would look like a measured zero. */
    public void draw(Metric metric, DrawingBuilder builder) {
        placeholder()
                .ifPresentOrElse(
                        text -> builder.add(new DrawingElement.CentredText(
                                builder.width() / 2,
                                builder.height() / 2,
                                text,
                                ThemeColour.MUTED,
                                builder.em(),
                                false)),
                        () -> chart(metric).draw(builder));
    }

    /** Returns the chart of a metric, including the markers. */
    public LineChart chart(Metric metric) {
        ClockMapping now = snapshot.now();

        return new LineChart(
                series(metric).samples(now),
                fromMillis(),
                untilMillis(),
                metric.colour,
                notes.stream().map(note -> withinChart(note.marker())).toList(),
                metric == Metric.WAIT ? LineChart.Style.SECONDS : LineChart.Style.COUNTS);
    }

    /** Moves a marker from just before the first point or just after the last point onto the chart's edge. */
    private LineChart.Marker withinChart(LineChart.Marker marker) {
        return new LineChart.Marker(
                Math.clamp(marker.wallMillis(), fromMillis(), untilMillis()), marker.sign(), marker.colour());
    }

    /**
     * Returns the metric's current value, or NaN while no current data arrives from the server. The numbers of waiters
     * and held keys match those in the top bar, and the other metrics come from the chart's newest time interval.
     */
    public double now(Metric metric) {
        ConsoleState state = snapshot.state();
        if (!state.link().isLive()) {
            return Double.NaN;
        }
        ServerFacts facts = state.facts();
        if (facts.statisticsNanos() == 0 || (metric != Metric.WAITING && metric != Metric.HELD)) {
            // A rate needs a whole time interval, but the longest wait must be the one that the keys show now.
            List<Double> values = (metric == Metric.WAIT ? seriesUpToNow(metric) : series(metric)).values();
            double newest = values.isEmpty() ? Double.NaN : values.getLast();
            // The number of waiters is ahead of the events, from which their waits are known.
            boolean isUnknown =
                    metric == Metric.WAIT && newest == 0 && facts.figures().getWaiters() > 0;
            return isUnknown ? Double.NaN : newest;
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
            return Formats.duration(Math.round(value * TimeUnit.SECONDS.toNanos(1)));
        }
        boolean isRate = metric == Metric.GRANTS || metric == Metric.REFUSALS;
        return isRate ? Formats.rate(value) : Formats.count(Math.round(value));
    }

    /** Returns the legend, which gives the time span of the charts and explains their markers. */
    public String legend() {
        long minutes = Math.ceilDiv(untilNanos - fromNanos, MINUTE_NANOS);
        String span = minutes > 1
                ? texts.text("legend", Formats.duration(Duration.ofMinutes(minutes)))
                : texts.text("legend.minute");
        Stream<String> signs = Stream.of(MarkerSymbol.values())
                .filter(symbol ->
                        notes.stream().anyMatch(note -> note.marker().sign().equals(symbol.shape)))
                // A line must not break between a symbol and its meaning.
                .map(sign ->
                        String.join(" ", sign.shape, texts.text("sign." + sign)).replace(' ', '\u00a0'));
        return Stream.concat(Stream.of(span), signs).collect(Collectors.joining("   "));
    }

    /** Returns the sentence that says what the charts omit. */
    public String footnote() {
        return texts.text("footnote", Metric.WAIT.title());
    }

    /** Returns how far back the charts reach, but at least a minute. */
    public long spanNanos() {
        return Math.max(MINUTE_NANOS, snapshot.now().nowNanos() - fromNanos);
    }

    /** Returns the markers, oldest first. */
    public List<Note> notes() {
        return notes;
    }

    Optional<Note> noteNear(long wallMillis) {
        ToLongFunction<Note> distance =
                note -> Math.abs(withinChart(note.marker()).wallMillis() - wallMillis);
        return notes.stream()
                .min(Comparator.comparingLong(distance))
                .filter(note -> distance.applyAsLong(note) <= NEAR * (untilMillis() - fromMillis()));
    }

    long nanosAt(long wallMillis) {
        return snapshot.now().nowNanos()
                + TimeUnit.MILLISECONDS.toNanos(wallMillis - snapshot.now().nowWallMillis());
    }

    /** Returns all charts stacked vertically, for export. */
    Drawing drawing() {
        double title = 2 * Charts.EM;
        double each = 14 * Charts.EM;
        double height = Metric.values().length * each + title;
        return Charts.over(legend(), fromMillis(), untilMillis(), Charts.WIDTH, height, page -> {
            double top = 0;
            for (Metric metric : Metric.values()) {
                DrawingBuilder builder = new DrawingBuilder(page.width(), each - title, page.em());
                draw(metric, builder);
                page.text(0, top + title / 2, metric.title(), ThemeColour.TEXT);
                page.put(builder.build(), 0, top + title);
                top += each;
            }
            page.text(0, top + title / 2, footnote(), ThemeColour.MUTED);
        });
    }
}
