package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.statistics.activity.Activity;
import io.ticketing.app.operations.analysis.statistics.activity.Marker;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.output.drawing.LineChart;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.CommitStall;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The overview's charts of server activity, such as waiters and grants, with descriptions of their markers. The charts
 * cover the part of the last hour that has data. They end with the newest complete time interval, so that they change
 * only once per point. This class is immutable.
 */
public final class ActivityCharts implements RangeCharts {
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Texts texts = Texts.forPackageOf(ActivityCharts.class);
    private final OverviewSnapshot snapshot;
    private final Map<Metric, Series> series = new EnumMap<>(Metric.class);
    private final long fromNanos;
    private final long untilNanos;
    private final List<Note> notes;

    /** What a chart shows. */
    public enum Metric {
        WAITING,
        WAIT,
        HELD,
        GRANTS,
        REFUSALS;

        /** Returns the title in the current language. */
        public String title() {
            return Texts.forPackageOf(Metric.class).text("metric." + this);
        }

        LineChart chart(
                List<LineChart.Sample> samples, long fromMillis, long untilMillis, List<LineChart.Marker> markers) {
            LineChart.Style style = this == WAIT ? LineChart.Style.SECONDS : LineChart.Style.COUNTS;
            return new LineChart(samples, fromMillis, untilMillis, ThemeColour.ACCENT, markers, style);
        }
    }

    /** A marker with its description and, if it has one, its key. */
    public record Note(MarkerSymbol symbol, LineChart.Marker marker, String description, Optional<Key> key) {}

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
            case Marker.ForcedRelease forced -> note(forced);
        };
    }

    private Note note(Marker.ForcedRelease forced) {
        String key = snapshot.lookup().key(forced.key());
        Optional<ExplainedRelease> told = forced.explanationIn(snapshot.lookup().releases());
        return note(
                forced.atNanos(),
                forced.isCertain() || told.isPresent() ? MarkerSymbol.FORCED : MarkerSymbol.ELSEWHERE,
                told.map(release -> texts.text("note.explained", key, release.sentence()))
                        .orElseGet(() -> texts.text(
                                forced.isCertain() ? "note.forced" : "note.elsewhere",
                                key,
                                snapshot.lookup().client(forced.address()))),
                Optional.of(forced.key()));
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
        return symbol.note(snapshot.now().wallMillisAt(atNanos), snapshot.time(atNanos), words, key);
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

    @Override
    public long fromMillis() {
        return snapshot.now().wallMillisAt(fromNanos);
    }

    @Override
    public long untilMillis() {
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

    @Override
    public Optional<String> placeholder() {
        if (!snapshot.insight().isAwaited() && snapshot.insight().missing().contains(Statistic.ACTIVITY)) {
            return Optional.of(texts.text("chart.missing"));
        }
        Series any = series(Metric.WAITING);
        return any.values().size() - any.unobservedAtStart() >= 2
                ? Optional.empty()
                : Optional.of(texts.text("chart.empty"));
    }

    @Override
    public LineChart chart(Metric metric) {
        return metric.chart(
                series(metric).samples(snapshot.now()),
                fromMillis(),
                untilMillis(),
                notes.stream()
                        .map(note -> note.marker().within(fromMillis(), untilMillis()))
                        .toList());
    }

    @Override
    public double valueAt(Metric metric, long wallMillis) {
        return chart(metric).valueAt(Math.max(fromMillis(), wallMillis));
    }

    /**
     * Returns the metric's current value, or NaN while no current data arrives from the server. The number of waiters
     * is that of the last check, as in the headline and the cards, once the diagnosis is complete. Until then it is the
     * server's newest, as that of the held keys is. The other metrics come from the chart's newest time interval.
     */
    public double now(Metric metric) {
        ConsoleState state = snapshot.state();
        if (!state.link().isLive()) {
            return Double.NaN;
        }
        // A server counts only what it has committed, so a stalled one would seem to have no waits and no failures.
        if (metric != Metric.HELD
                && metric != Metric.GRANTS
                && CommitStall.of(state.nodes()).isPresent()) {
            return Double.NaN;
        }
        if (metric == Metric.WAITING && snapshot.diagnosis().scope().isComplete()) {
            return (double) snapshot.diagnosis().scope().served().waiting();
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

    @Override
    public Heading heading(Metric metric) {
        double value = now(metric);
        return new Heading(value, metric == Metric.WAIT && isWaitOfStandby(value) ? texts.text("figure.standby") : "");
    }

    /** The keys and the events date the start of a wait slightly apart. */
    private boolean isWaitOfStandby(double seconds) {
        long sinceNanos = snapshot.insight().statisticsNanos() - TimeUnit.SECONDS.toNanos((long) seconds - 1);
        return seconds >= 1
                && snapshot.insight().blockers().worst().stream()
                        .filter(blocker -> blocker.conduct() == Blocker.Conduct.LEADER)
                        .flatMap(blocker -> blocker.keys().stream())
                        .anyMatch(key -> key.state().oldestWaiterSinceNanos() <= sinceNanos);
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

    @Override
    public String span() {
        long minutes = Math.ceilDiv(untilNanos - fromNanos, MINUTE_NANOS);
        return minutes > 1
                ? texts.text("legend", Formats.duration(Duration.ofMinutes(minutes)))
                : texts.text("legend.minute");
    }

    @Override
    public String time(long wallMillis) {
        return Formats.clockTime(wallMillis);
    }

    @Override
    public List<Note> notes() {
        return notes;
    }
}
