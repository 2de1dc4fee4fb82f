package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.ThemeColours;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.cluster.nodes.NodesViewModel;
import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.cluster.NodeFailure;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows the chart of the cluster over time, with the faults at its lanes. The headline above it is about the user's
 * application if there is one, and otherwise about the cluster.
 */
final class LanesPane extends VBox {
    private static final List<Duration> SPANS =
            List.of(Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(10));

    /** Drills keep this many rows free for the user's clients, so that the chart keeps its shape when they connect. */
    private static final int RESERVED_ROWS = 3;

    private static final PseudoClass DRILLS = PseudoClass.getPseudoClass("drills");

    private final Texts texts = Texts.forPackageOf(LanesPane.class);
    private final NodesViewModel nodes;
    private final Supplier<ClockMapping> now;
    private final StatusLine headline = new StatusLine("cluster-headline");
    private final StatusLine subline = new StatusLine("cluster-subline");
    private final AddressRow addresses = new AddressRow();
    private final Label hidden = Labels.note("lab-hidden", "hint");
    private final Label failures = Labels.note("lab-failures", "problem");
    private final ComboBox<Duration> span =
            Inputs.list("cluster-span", SPANS, SPANS.getFirst(), each -> texts.text("span." + each.toSeconds()));
    private final ThemeColours colours = new ThemeColours();
    private final DrawingPane chart = new DrawingPane(colours, this::draw);
    private final FaultColumn menus = new FaultColumn(() -> em(chart.getHeight()));
    private final ScrollPane scroll = Panes.scrolling(new VBox(new HBox(menus, chart), hidden));
    private ClusterTimeline timeline = new ClusterTimeline();
    private LabStatus lab = LabStatus.NONE;
    private ApplicationTimeline application = new ApplicationTimeline();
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
        chart.setMaxHeight(USE_PREF_SIZE);
        HBox.setHgrow(chart, Priority.ALWAYS);
        setVgrow(scroll, Priority.ALWAYS);
        List.of(subline, addresses).forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        getChildren().addAll(headline, subline, addresses, scroll, failures, colours.node());
    }

    /** Returns the control that chooses the time range, for the view's toolbar. */
    Node spanChoice() {
        return span;
    }

    Duration span() {
        return span.getValue();
    }

    /** With menus, the pane's height does not depend on its lanes, so that the results below it stay in place. */
    void offerFaults(boolean areOffered, boolean areAllowed) {
        menus.setVisible(areOffered);
        menus.setDisable(!areAllowed);
        pseudoClassStateChanged(DRILLS, areOffered);
        setMinHeight(areOffered ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
        setMaxHeight(areOffered ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
    }

    void show(ClusterTimeline shown, ApplicationTimeline clients, Optional<Lab> local, long nowNanos) {
        timeline = shown;
        application = clients;
        lab = local.map(Lab::status).orElse(LabStatus.NONE);
        subline.setVisible(local.isPresent());
        addresses.setVisible(local.isPresent());
        local.ifPresent(there -> {
            addresses.show(there.application().addresses());
            menus.show(there, timeline.nodes().leader().map(NodeState::slot).orElse(NodeState.NO_SLOT), application);
        });
        showHeadline(nowNanos);
        showNotes();
        showChart(nowNanos);
    }

    private void showNotes() {
        int more = application.shown().hidden();
        hidden.setText(more == 0 ? "" : texts.text("client.hidden", more));
        failures.setText(Stream.concat(lab.failures().stream().map(NodeFailure::problem), lab.problem().stream())
                .map(Texts::localized)
                .collect(Collectors.joining("\n")));
    }

    private void showChart(long nowNanos) {
        chart.setStyle(String.format(Locale.ROOT, "-fx-pref-height: %.2fem;", heightEms()));
        chart.setAccessibleText(timeline.nodes().all().stream()
                .map(node -> texts.text(
                        "lane",
                        node.name(),
                        texts.text("standing." + timeline.lane(node).current())))
                .collect(Collectors.joining(", ")));
        // While time passes, the chart is redrawn in steps. In a paused replay, it follows every change of the nodes.
        List<?> next = List.of(
                nowNanos / LanesRenderer.stepNanos(span.getValue()),
                nowNanos == shownNanos ? timeline.nodes() : Nodes.NONE,
                chart.getAccessibleText(),
                application.lanes().stream().map(ClientLanes.Lane::note).toList(),
                lab.faults(),
                colours.of(ThemeColour.SURFACE));
        shownNanos = nowNanos;
        if (!next.equals(drawn)) {
            drawn = next;
            chart.draw();
        }
    }

    private void showHeadline(long nowNanos) {
        Headline cluster = new ClusterSummary(timeline, faults()).headline(nowNanos);
        Optional<Headline> own = application.headline();
        Headline first = own.orElse(cluster).goodOnlyWith(cluster);
        headline.show(first.health(), first.text());
        if (own.isPresent()) {
            subline.show(cluster.health(), texts.text("cluster", cluster.text()));
        } else {
            subline.show(StatusLine.Health.UNKNOWN, texts.text("client.none"));
        }
    }

    private InjectedFaults faults() {
        return new InjectedFaults(false, !lab.observers().isEmpty(), lab.faults());
    }

    private int clientRows() {
        return Math.max(
                menus.isVisible() ? RESERVED_ROWS : 0, application.shown().rows());
    }

    /** The size is rounded, because a height in whole pixels would otherwise shift the lanes when one is added. */
    private double em(double height) {
        return Math.max(1, Math.round(5 * height / heightEms()) / 5.0);
    }

    private double heightEms() {
        return LanesRenderer.height(nodes.lines().size(), lab.clients().size(), clientRows());
    }

    /**
     * Draws the chart with the largest text that its height allows, which matches the size of the surrounding labels.
     */
    private void draw(DrawingBuilder builder) {
        DrawingBuilder sized = new DrawingBuilder(builder.width(), builder.height(), em(builder.height()));
        new LanesRenderer(sized, timeline, now.get(), span.getValue(), application, clientRows(), faults())
                .draw(LiveRow.values(nodes.lines()), lab.clients());
        builder.put(sized.build(), 0, 0);
    }

    /** Returns the chart for export. */
    Drawing drawing() {
        return Charts.at(
                headline.getText(), now.get().nowWallMillis(), Charts.WIDTH, heightEms() * Charts.EM, this::draw);
    }
}
