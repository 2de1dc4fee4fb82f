package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.views.cluster.nodes.NodesViewModel;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.layout.VBox;

/** Shows the chart of the cluster over time, below a headline that summarizes the cluster's status. */
final class LanesPane extends VBox {
    private static final List<Duration> SPANS =
            List.of(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(10));

    private final Texts texts = Texts.forPackageOf(LanesPane.class);
    private final NodesViewModel nodes;
    private final Supplier<ClockMapping> now;
    private final StatusLine headline = new StatusLine("cluster-headline");
    private final ComboBox<Duration> span =
            Inputs.list("cluster-span", SPANS, SPANS.getFirst(), each -> texts.text("span." + each.toSeconds()));
    private final ThemeColours colours = new ThemeColours();
    private final DrawingPane chart = new DrawingPane(colours, this::draw);
    private ClusterTimeline timeline = new ClusterTimeline();
    private LabStatus lab = LabStatus.NONE;
    private ShownClients clients = ShownClients.NONE;
    private Object drawn = List.of();
    private long shownNanos;

    LanesPane(NodesViewModel nodes, Supplier<ClockMapping> now) {
        this.nodes = nodes;
        this.now = now;
        span.setAccessibleText(texts.text("span"));
        span.valueProperty().addListener(_ -> drawn = List.of());
        span.setMinWidth(USE_PREF_SIZE);
        chart.setId("cluster-lanes");
        chart.setMinHeight(USE_PREF_SIZE);
        chart.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        getStyleClass().add("lanes-pane");
        getChildren().addAll(headline, chart, colours.node());
    }

    /** Returns the control that chooses the time range, for the view's toolbar. */
    Node spanChoice() {
        return span;
    }

    Duration span() {
        return span.getValue();
    }

    void show(ClusterTimeline shown, LabStatus status, ShownClients application, long nowNanos) {
        timeline = shown;
        lab = status;
        clients = application;
        showHeadline(nowNanos);
        chart.setStyle(String.format(Locale.ROOT, "-fx-pref-height: %.2fem;", heightEms()));
        chart.setAccessibleText(timeline.nodes().all().stream()
                .map(node -> texts.text(
                        "lane",
                        node.name(),
                        texts.text("standing." + timeline.lane(node).currentCondition())))
                .collect(Collectors.joining(", ")));
        // While time passes, the chart is redrawn in steps. In a paused replay, it follows every change of the nodes.
        List<?> next = List.of(
                nowNanos / LanesRenderer.stepNanos(span.getValue()),
                nowNanos == shownNanos ? timeline.nodes() : Nodes.NONE,
                chart.getAccessibleText(),
                clients.clients().size(),
                colours.of(ThemeColour.SURFACE));
        shownNanos = nowNanos;
        if (!next.equals(drawn)) {
            drawn = next;
            chart.draw();
        }
    }

    private void showHeadline(long nowNanos) {
        Optional<Downtime> ongoing = timeline.ongoing(nowNanos);
        if (ongoing.isPresent()) {
            String length = Formats.seconds(nowNanos - ongoing.get().fromNanos());
            headline.show(
                    StatusLine.Health.ALARM,
                    explained(texts.text("ongoing." + ongoing.get().kind(), length)));
        } else {
            boolean isComplete = timeline.nodes().leader().isPresent()
                    && timeline.nodes().all().stream().allMatch(NodeState::isReachable);
            headline.show(isComplete ? StatusLine.Health.GOOD : StatusLine.Health.WARNING, normalHeadline(nowNanos));
        }
    }

    private String explained(String outage) {
        return timeline.nodes()
                .missingLeader()
                .map(missing -> texts.text("ongoing.explained", outage, missing.problem()))
                .orElse(outage);
    }

    private String normalHeadline(long nowNanos) {
        List<NodeState> all = timeline.nodes().all();
        long reachable = all.stream().filter(NodeState::isReachable).count();
        String leader = timeline.nodes()
                .leader()
                .map(node -> texts.text("calm", node.name(), reachable, all.size()))
                .or(() -> timeline.nodes().missingLeader().map(missing -> Texts.localized(missing.problem())))
                .orElseGet(() -> texts.text("calm.leaderless", reachable, all.size()));
        List<Downtime> outages = timeline.outages(nowNanos);
        return outages.isEmpty()
                ? leader
                : texts.text(
                        "last." + outages.getLast().kind(),
                        leader,
                        outages.getLast().length());
    }

    private double heightEms() {
        return LanesRenderer.height(
                nodes.lines().size(), lab.clients().size(), clients.clients().size());
    }

    /**
     * Draws the chart with the largest text that its height allows, which matches the size of the surrounding labels.
     */
    private void draw(DrawingBuilder builder) {
        DrawingBuilder sized =
                new DrawingBuilder(builder.width(), builder.height(), Math.max(1, builder.height() / heightEms()));
        new LanesRenderer(sized, timeline, now.get(), span.getValue(), clients)
                .draw(LiveRow.values(nodes.lines()), lab.clients());
        builder.put(sized.build(), 0, 0);
    }

    /** Returns the chart for export. */
    Drawing drawing() {
        return Charts.at(
                headline.getText(), now.get().nowWallMillis(), Charts.WIDTH, heightEms() * Charts.EM, this::draw);
    }
}
