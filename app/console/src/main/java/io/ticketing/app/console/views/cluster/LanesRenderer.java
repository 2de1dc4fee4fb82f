package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.cluster.nodes.NodeRow;
import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.application.TimeAxis;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.app.drills.run.ClientSpans;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.NodeRoles;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Draws a cluster over time. From top to bottom it shows markers for faults, leader changes and restarts, a lane for
 * each node and for each of the user's clients, the grants, the test clients of a locally started cluster, the time
 * axis and a legend. Each instance draws once.
 */
final class LanesRenderer {
    /** The following sizes are in ems. */
    private static final double MARKS = 2.7;

    private static final double LANE = 2.9;
    private static final double GRANTS = 4.2;
    private static final double CLIENT = 0.65;
    private static final double AXIS = 1.8;
    private static final double LEGEND = 1.8;
    /** The legend of the user's clients, which takes two lines in a narrow window. */
    private static final double APPLICATION_LEGEND = 3.2;

    private static final double FACTS = 19;

    private static final double OUTAGE_OPACITY = 0.14;
    private static final int BARS = 150;
    private static final int AXIS_STEPS = 6;

    private final Texts texts = Texts.forPackageOf(LanesRenderer.class);
    private final DrawingBuilder builder;
    private final ClusterTimeline timeline;
    private final ClockMapping now;
    private final long spanNanos;
    private final double em;
    private final double left;
    private final double right;
    private final double bottom;
    private final TimeAxis axis;
    private final ApplicationTimeline application;
    private final int clientRows;
    private final NodeTroubles troubles;

    private record Marker(long atNanos, String label, ThemeColour colour) {}

    LanesRenderer(
            DrawingBuilder builder,
            ClusterTimeline timeline,
            ClockMapping now,
            Duration span,
            ApplicationTimeline application,
            int clientRows,
            InjectedFaults faults) {
        this.clientRows = clientRows;
        this.troubles = new NodeTroubles(timeline.nodes(), faults);
        this.application = application;
        this.builder = builder;
        this.timeline = timeline;
        this.now = now;
        this.spanNanos = span.toNanos();
        this.em = builder.em();
        this.left = Math.min(FACTS * em, builder.width() * 0.5);
        this.right = Math.max(left, builder.width() - em);
        this.axis = new TimeAxis(now.nowNanos() - spanNanos, now.nowNanos(), left, right);
        this.bottom = builder.height() - (AXIS + legendHeight(clientRows)) * em;
    }

    /** Returns the required height in ems. */
    static double height(int nodes, int clients, int clientRows) {
        return MARKS
                + nodes * LANE
                + clientRows * ClientLanes.LANE
                + GRANTS
                + clients * CLIENT
                + AXIS
                + legendHeight(clientRows);
    }

    /** Returns the distance from the top of the chart to the middle of a node's bar, in ems. */
    static double middleOfNode(int slot) {
        return MARKS + (slot + 0.5) * LANE;
    }

    static double middleOfClient(int nodes, int row) {
        return MARKS + nodes * LANE + row * ClientLanes.LANE + ClientLanes.BAR_MIDDLE;
    }

    private static double legendHeight(int clientRows) {
        return clientRows == 0 ? LEGEND : LEGEND + APPLICATION_LEGEND;
    }

    /** Returns how much time must pass before a redraw is worthwhile: one bar of grants, but at most a second. */
    static long stepNanos(Duration span) {
        return Math.min(span.toNanos() / BARS, TimeUnit.SECONDS.toNanos(1));
    }

    void draw(List<NodeRow> rows, List<List<ClientSpans.Span>> clients) {
        axis();
        markers();
        double y = MARKS * em;
        for (NodeRow row : rows) {
            facts(row, y);
            lane(row.node(), y + 0.55 * em);
            y += LANE * em;
        }
        applicationLanes(y);
        y += clientRows * ClientLanes.LANE * em;
        grants(y);
        clients(clients, y + GRANTS * em);
        outages(y);
        legend();
    }

    private void applicationLanes(double y) {
        double height = clientRows * ClientLanes.LANE * em;
        if (!application.shown().byRow().isEmpty()) {
            ClientLanes lanes = new ClientLanes(builder, axis);
            lanes.drawAtRows(application.shown().activity(), application.lanes(), y);
            bands(application.standstills(), y, y + height, y + 0.65 * em);
            var _ = lanes.legend(left, bottom + (AXIS + LEGEND) * em);
        } else if (clientRows > 0) {
            caption(
                    y + (height - LANE * em) / 2,
                    texts.text("application"),
                    ThemeColour.MUTED,
                    texts.text("client.gone"));
        }
    }

    private void legend() {
        double y = bottom + (AXIS + LEGEND / 2) * em;
        Map<String, DoubleConsumer> samples = legendSamples(y - 0.4 * em, 1.4 * em, 0.8 * em);
        double width = samples.keySet().stream().mapToDouble(this::legendWidth).sum();
        // In a narrow window, the legend also takes the room below the names of the lanes.
        double x = Math.max(0, Math.min(left, builder.width() - width));
        for (var sample : samples.entrySet()) {
            sample.getValue().accept(x);
            builder.text(x + 1.8 * em, y, sample.getKey(), ThemeColour.MUTED);
            x += legendWidth(sample.getKey());
        }
    }

    /** Returns each text of the legend, with what draws its sample at a horizontal position. */
    private Map<String, DoubleConsumer> legendSamples(double y, double width, double height) {
        Map<String, DoubleConsumer> samples = new LinkedHashMap<>();
        for (NodeRole condition : NodeRole.values()) {
            samples.put(texts.text("standing." + condition), x -> fill(condition, x, y, width, height));
        }
        if (timeline.faults().stream().anyMatch(injection -> injection.fault().isUndone())) {
            samples.put(texts.text("legend.fault"), x -> fillImpaired(x, y, width, height));
        }
        samples.put(
                texts.text("legend.outage"), x -> builder.box(x, y, width, height, ThemeColour.ALARM, OUTAGE_OPACITY));
        return samples;
    }

    private double legendWidth(String text) {
        return 2.4 * em + builder.widthOf(text);
    }

    private void axis() {
        for (int step = 0; step < AXIS_STEPS; step++) {
            long agoNanos = spanNanos * step / AXIS_STEPS;
            double x = axis.x(now.nowNanos() - agoNanos);
            String label = step == 0 ? texts.text("axis.now") : texts.text("axis.ago", Formats.duration(agoNanos));
            builder.line(x, MARKS * em, x, bottom, ThemeColour.TRACK);
            builder.text(
                    x - builder.widthOf(label) / (step == 0 ? 1 : 2), bottom + AXIS * em / 2, label, ThemeColour.MUTED);
        }
    }

    private void caption(double y, String title, ThemeColour colour, String detail) {
        builder.text(em, y + 0.85 * em, title, colour, left - em);
        builder.text(em, y + 2.05 * em, detail, ThemeColour.MUTED, left - em);
    }

    private void facts(NodeRow row, double y) {
        NodeState node = row.node();
        String title = texts.text(
                "lane",
                node.name(),
                texts.text("standing." + timeline.lane(node).current()));
        String term = Formats.unsigned(node.term());
        List<String> wrong = troubles.of(node);
        if (!wrong.isEmpty()) {
            caption(y, title, ThemeColour.WAITING, String.join(" · ", wrong));
        } else if (!node.hasStatistics()) {
            caption(y, title, ThemeColour.MUTED, "");
        } else if (node.isLive()) {
            caption(
                    y,
                    title,
                    row.leads() ? ThemeColour.HELD : ThemeColour.TEXT,
                    node.isRelay() ? "" : texts.text("facts.live", term));
        } else {
            long heardMillis = now.nowWallMillis()
                    - TimeUnit.NANOSECONDS.toMillis(
                            now.nowNanos() - node.facts().statisticsNanos());
            String heard = Formats.clockTime(heardMillis);
            caption(y, title, ThemeColour.MUTED, texts.text("facts.last", heard));
        }
    }

    private void lane(NodeState node, double y) {
        NodeRoles lane = timeline.lane(node);
        List<Injection> own = timeline.faults().stream()
                .filter(fault ->
                        fault.placed().hits(node.slot()) && fault.fault().isUndone())
                .toList();
        NavigableSet<Long> starts = new TreeSet<>(lane.changes().keySet());
        own.stream()
                .flatMapToLong(fault -> LongStream.concat(LongStream.of(fault.atNanos()), fault.undoneNanos().stream()))
                .filter(at -> lane.at(at).looksHealthy())
                .forEach(starts::add);
        for (long fromNanos : starts) {
            double from = axis.x(fromNanos);
            double width = axis.x(Objects.requireNonNullElse(starts.higher(fromNanos), now.nowNanos())) - from;
            boolean hasFault = own.stream()
                    .anyMatch(fault -> fault.atNanos() <= fromNanos
                            && fromNanos < fault.undoneNanos().orElse(Long.MAX_VALUE));
            if (width > 0) {
                stretch(lane.at(fromNanos), hasFault, from, y, width);
            }
        }
    }

    private void fillImpaired(double x, double y, double width, double height) {
        builder.hatch(x, y, width, height, ThemeColour.WAITING);
        builder.outline(x, y, width, height, ThemeColour.WAITING, false);
    }

    private void fill(NodeRole standing, double x, double y, double width, double height) {
        switch (standing) {
            case LEADER -> builder.box(x, y, width, height, ThemeColour.HELD);
            case FOLLOWER -> builder.box(x, y, width, height, ThemeColour.TRACK);
            case CANDIDATE -> builder.box(x, y, width, height, ThemeColour.WAITING, 0.45);
            case AWAY -> builder.hatch(x, y, width, height, ThemeColour.ALARM);
            case UNSEEN -> builder.outline(x, y, width, height, ThemeColour.MUTED, true);
        }
    }

    private void stretch(NodeRole standing, boolean hasFault, double x, double y, double width) {
        double height = 1.8 * em;
        boolean isImpaired = hasFault && standing.looksHealthy();
        if (isImpaired) {
            fillImpaired(x, y, width, height);
        } else {
            fill(standing, x, y, width, height);
        }
        String role = texts.text("standing." + standing);
        String word = isImpaired ? texts.text("standing.impaired", role) : role;
        if (builder.widthOf(word) + em < width) {
            if (isImpaired || standing == NodeRole.AWAY) {
                builder.box(x, y, builder.widthOf(word) + em, height, ThemeColour.SURFACE);
            }
            builder.text(
                    x + em / 2,
                    y + height / 2,
                    word,
                    standing == NodeRole.LEADER && !isImpaired ? ThemeColour.SURFACE : ThemeColour.TEXT);
        }
    }

    private void grants(double y) {
        int tenths = (int) (spanNanos / ClusterTimeline.TENTH_NANOS / BARS);
        List<ClusterTimeline.Bar> bars = timeline.bars(BARS, tenths, now.nowNanos());
        int max = bars.stream().mapToInt(ClusterTimeline.Bar::grants).max().orElse(0);
        double base = y + (GRANTS - 0.4) * em;
        caption(
                y + em,
                texts.text(timeline.hasTestLoadSince(now.nowNanos() - spanNanos) ? "grants.test" : "grants"),
                ThemeColour.TEXT,
                max == 0 ? texts.text("grants.none") : texts.text("grants.most", Math.ceilDiv(max * 10L, tenths)));
        builder.line(left, base, right, base, ThemeColour.LINE);
        for (ClusterTimeline.Bar bar : bars) {
            double height = Math.max(2, (GRANTS - 1.9) * em * bar.grants() / max);
            double width = (right - left) * (bar.toNanos() - bar.fromNanos()) / spanNanos;
            builder.box(axis.x(bar.fromNanos()), base - height, 0.75 * width, height, ThemeColour.ACCENT, 0.7);
        }
    }

    private void clients(List<List<ClientSpans.Span>> clients, double y) {
        if (!clients.isEmpty()) {
            caption(
                    y - 0.2 * em,
                    texts.text("clients", clients.size()),
                    ThemeColour.TEXT,
                    texts.text("clients.legend"));
        }
        for (int client = 0; client < clients.size(); client++) {
            for (ClientSpans.Span span : clients.get(client)) {
                double from = axis.x(span.fromNanos());
                double height = (span.isServed() ? 0.17 : 0.5) * em;
                if (axis.x(span.toNanos()) > left) {
                    builder.box(
                            from,
                            y + (client + 0.5) * CLIENT * em - height / 2,
                            Math.max(2, axis.x(span.toNanos()) - from),
                            height,
                            span.isServed() ? ThemeColour.ACCENT : ThemeColour.ALARM,
                            0.7);
                }
            }
        }
    }

    /** The cluster's outages keep clear of the application's lanes, which show its own standstills. */
    private void outages(double grantsY) {
        List<GrantGap> all = Stream.concat(
                        timeline.outages(now.nowNanos()).stream(), timeline.ongoing(now.nowNanos()).stream())
                .map(Downtime::gap)
                .toList();
        bands(all, application.shown().byRow().isEmpty() ? MARKS * em : grantsY, bottom, grantsY + 0.7 * em);
    }

    private void bands(List<GrantGap> all, double top, double base, double labelY) {
        double free = right;
        for (GrantGap outage : all.reversed()) {
            double from = axis.x(outage.fromNanos());
            double to = axis.x(outage.toNanos());
            boolean isOngoing = outage.toNanos() >= now.nowNanos();
            String length = isOngoing ? Formats.seconds(outage.nanos()) : outage.length();
            double width = builder.widthOf(length) + em;
            double end = Math.min((from + to + width) / 2, right);
            if (to > left) {
                builder.box(from, top, Math.max(2, to - from), base - top, ThemeColour.ALARM, OUTAGE_OPACITY);
            }
            if (to > left && end <= free) {
                builder.box(end - width, labelY - 0.65 * em, width, 1.3 * em, ThemeColour.ALARM);
                builder.text(end - width + 0.45 * em, labelY, length, ThemeColour.SURFACE);
                free = end - width - em;
            }
        }
    }

    private void markers() {
        markers(0, timeline.faults().stream().flatMap(this::markersOf));
        Stream<Marker> leaders = timeline.leaderChanges()
                .map(change -> new Marker(
                        change.atNanos(),
                        texts.text(
                                timeline.wasElection(change) ? "mark.elected" : "mark.takeover",
                                NodeState.nameOf(change.to())),
                        ThemeColour.HELD));
        Stream<Marker> restarts = timeline.nodes().all().stream()
                .flatMap(node -> timeline.lane(node).restarts().stream()
                        .map(at -> new Marker(at, texts.text("mark.restart", node.name()), ThemeColour.MUTED)));
        markers(1, Stream.concat(leaders, restarts));
    }

    /** A restart ends by itself, and the node's return has its own marker. */
    private Stream<Marker> markersOf(Injection fault) {
        String node = fault.placed().target();
        String action = DrillReportFormatter.LOCALIZED.action(fault.placed());
        return Stream.concat(
                Stream.of(new Marker(fault.atNanos(), texts.text("mark.fault", node, action), ThemeColour.ALARM)),
                fault.undoneNanos().stream()
                        .filter(_ -> fault.fault() != Fault.SIGTERM)
                        .mapToObj(at -> new Marker(at, texts.text("mark.undone", node, action), ThemeColour.HELD)));
    }

    /**
     * Draws one row of markers. A label appears to the right of its line, and is cut or omitted if it would overlap a
     * newer label.
     */
    private void markers(int row, Stream<Marker> markers) {
        double y = (0.6 + 1.25 * row) * em;
        double free = builder.width();
        for (Marker marker : markers.filter(each -> axis.x(each.atNanos) > left)
                .sorted(Comparator.comparingLong(Marker::atNanos).reversed())
                .toList()) {
            double x = axis.x(marker.atNanos);
            double start = Math.min(x, right - builder.widthOf(marker.label));
            builder.line(x, (MARKS - 0.2) * em, x, bottom, marker.colour);
            if (free - start > 2 * em) {
                builder.text(start, y, marker.label, marker.colour, free - start);
                free = start;
            }
        }
    }
}
