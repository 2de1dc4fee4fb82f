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
import io.ticketing.app.drills.byhand.RequestLanes;
import io.ticketing.app.drills.byhand.TestRecord;
import io.ticketing.app.drills.cluster.NodeFailure;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabControls;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.drills.timeline.ClusterTimeline;
import io.ticketing.app.drills.timeline.NodeLanes;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.RequestEntry;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.DoubleBinding;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * Shows the chart of the cluster over time, with the faults at its lanes. The headline above it is about the user's
 * application if there is one, and otherwise about the cluster.
 */
final class LanesPane extends VBox {
    private static final List<Duration> SPANS =
            List.of(Duration.ZERO, Duration.ofSeconds(30), Duration.ofMinutes(2), Duration.ofMinutes(10));

    /** The choice of zero takes the first of these that shows the whole test. */
    private static final List<Duration> AUTOMATIC_SPANS = LongStream.of(30, 60, 90, 120, 180, 240, 360, 600)
            .mapToObj(Duration::ofSeconds)
            .toList();

    /** The page of a test has a lane for each of the older requests too. */
    private static final int MAX_REQUESTS = 12;

    private static final PseudoClass DRILLS = PseudoClass.getPseudoClass("drills");

    private final Texts texts = Texts.forPackageOf(LanesPane.class);
    private final NodesViewModel nodes;
    private final Supplier<ClockMapping> now;
    private final StatusLine headline = new StatusLine("cluster-headline");
    private final StatusLine subline = new StatusLine("cluster-subline");
    private final HealthLine health = new HealthLine("cluster-health");
    private final AddressRow addresses = new AddressRow();
    private final Label hidden = Labels.note("lab-hidden", "hint");
    private final Label failures = Labels.note("lab-failures", "problem");
    private final ComboBox<Duration> span =
            Inputs.list("cluster-span", SPANS, SPANS.getFirst(), each -> texts.text("span." + each.toSeconds()));
    private final ThemeColours colours = new ThemeColours();
    private final DrawingPane chart = new DrawingPane(colours, this::draw);
    private final FaultColumn menus = new FaultColumn(() -> em(chart.getHeight()));
    private final DrawingPane pinnedAxis = new DrawingPane(colours, this::drawAxis);
    private final TestLogPane log = new TestLogPane();
    private final StackPane chartWithAxis = new StackPane(chart, pinnedAxis);
    private final VBox content = new VBox(new HBox(menus, chartWithAxis), hidden, log);
    private final ScrollPane scroll = Panes.scrolling(content);
    private ClusterTimeline timeline = new ClusterTimeline();
    private LabStatus lab = LabStatus.NONE;
    private ApplicationTimeline application = new ApplicationTimeline();
    private Optional<TestRecord> test = Optional.empty();
    private List<RequestEntry> requests = List.of();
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
        HBox.setHgrow(chartWithAxis, Priority.ALWAYS);
        pinAxis();
        setVgrow(scroll, Priority.ALWAYS);
        List.of(subline, health, addresses)
                .forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        getChildren().addAll(headline, subline, health, addresses, scroll, failures, colours.node());
    }

    /** Keeps a copy of the time axis in sight while the chart is scrolled beneath it. */
    private void pinAxis() {
        chartWithAxis.setAlignment(Pos.TOP_LEFT);
        pinnedAxis.setId("cluster-axis");
        pinnedAxis.setMouseTransparent(true);
        pinnedAxis.setMaxHeight(USE_PREF_SIZE);
        pinnedAxis.setMinHeight(USE_PREF_SIZE);
        pinnedAxis.setStyle(String.format(Locale.ROOT, "-fx-pref-height: %.2fem;", LanesRenderer.AXIS));
        DoubleBinding scrolled = Bindings.createDoubleBinding(
                () -> scroll.getVvalue()
                        * Math.max(
                                0,
                                content.getHeight() - scroll.getViewportBounds().getHeight()),
                scroll.vvalueProperty(),
                scroll.viewportBoundsProperty(),
                content.heightProperty());
        pinnedAxis.translateYProperty().bind(scrolled.map(y -> Math.floor(y.doubleValue())));
        pinnedAxis
                .visibleProperty()
                .bind(scrolled.greaterThan(0)
                        .and(scrolled.add(pinnedAxis.heightProperty()).lessThan(chart.heightProperty())));
    }

    /** Returns the control that chooses the time range, for the view's toolbar. */
    Node spanChoice() {
        return span;
    }

    Duration span() {
        if (span.getValue().isPositive()) {
            return span.getValue();
        }
        long testNanos = test.filter(record -> !record.isEmpty())
                .map(record -> record.now().nowNanos() - record.fromNanos())
                .orElse(0L);
        return AUTOMATIC_SPANS.stream()
                .filter(each -> each.toNanos() >= testNanos)
                .findFirst()
                .orElse(AUTOMATIC_SPANS.getLast());
    }

    /** During a test, the pane takes all the room, and is the only part of the view that scrolls. */
    void arrange(boolean isTest, boolean offersFaults, boolean allowsFaults) {
        menus.setVisible(offersFaults);
        menus.setDisable(!allowsFaults);
        pseudoClassStateChanged(DRILLS, isTest);
        setMinHeight(isTest ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
        setMaxHeight(isTest ? USE_COMPUTED_SIZE : USE_PREF_SIZE);
    }

    void show(
            ClusterTimeline shown,
            ApplicationTimeline clients,
            Optional<Lab> local,
            Optional<TestRecord> record,
            long nowNanos) {
        showTest(record, nowNanos);
        timeline = shown;
        application = clients;
        lab = local.map(Lab::status).orElse(LabStatus.NONE);
        addresses.setVisible(local.isPresent() && record.isPresent());
        local.ifPresent(there -> {
            addresses.show(there.application().addresses(), there.controls().flatMap(LabControls::identity));
            menus.show(there, timeline.nodes().leader().map(NodeState::slot).orElse(NodeState.NO_SLOT), application);
        });
        showHeadline(nowNanos);
        showNotes();
        showChart(nowNanos);
    }

    @SuppressWarnings("ReferenceEquality") // Most ticks get the same record, and it is too large to compare.
    private void showTest(Optional<TestRecord> record, long nowNanos) {
        if (record.orElse(null) != test.orElse(null)) {
            test = record;
            log.show(test);
        }
        List<RequestEntry> all = test.map(known -> RequestLanes.since(nowNanos - span().toNanos(), known))
                .orElse(List.of());
        requests = all.subList(Math.max(0, all.size() - MAX_REQUESTS), all.size());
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
                        NodeLanes.nameOf(timeline.lane(node).current())))
                .collect(Collectors.joining(", ")));
        // While time passes, the chart is redrawn in steps. In a paused replay, it follows every change of the nodes.
        List<?> next = List.of(
                nowNanos / LanesRenderer.stepNanos(span()),
                nowNanos == shownNanos ? timeline.nodes() : Nodes.NONE,
                chart.getAccessibleText(),
                application.lanes().stream().map(ClientLanes.Lane::note).toList(),
                lab.faults(),
                requests,
                span(),
                colours.of(ThemeColour.SURFACE));
        shownNanos = nowNanos;
        if (!next.equals(drawn)) {
            drawn = next;
            chart.draw();
            pinnedAxis.draw();
        }
    }

    private void showHeadline(long nowNanos) {
        Headline cluster = new ClusterSummary(timeline, faults()).headline(nowNanos);
        Optional<Headline> own = application.headline();
        health.setVisible(test.isEmpty());
        if (health.isVisible()) {
            health.show(nodes.health(), nodes.haveSameLocks() && cluster.health() == StatusLine.Health.GOOD);
        }
        subline.setVisible(own.isPresent() || addresses.isVisible());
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

    /** The size is rounded, because a height in whole pixels would otherwise shift the lanes when one is added. */
    private double em(double height) {
        return Math.max(1, Math.round(5 * height / heightEms()) / 5.0);
    }

    private double heightEms() {
        return LanesRenderer.height(
                nodes.lines().size(), lab.clients().size(), application.shown().rows(), requests.size());
    }

    /**
     * Draws the chart with the largest text that its height allows, which matches the size of the surrounding labels.
     */
    private void draw(DrawingBuilder builder) {
        DrawingBuilder sized = new DrawingBuilder(builder.width(), builder.height(), em(builder.height()));
        renderer(sized).draw(LiveRow.values(nodes.lines()), lab.clients(), test, requests);
        builder.put(sized.build(), 0, 0);
    }

    private void drawAxis(DrawingBuilder builder) {
        DrawingBuilder sized = new DrawingBuilder(builder.width(), builder.height(), em(chart.getHeight()));
        sized.box(0, 0, builder.width(), builder.height(), ThemeColour.SURFACE);
        renderer(sized).axisLabels();
        builder.put(sized.build(), 0, 0);
    }

    private LanesRenderer renderer(DrawingBuilder builder) {
        return new LanesRenderer(builder, timeline, now.get(), span(), application, faults());
    }

    /** Returns the chart for export. */
    Drawing drawing() {
        return Charts.at(
                headline.getText(), now.get().nowWallMillis(), Charts.WIDTH, heightEms() * Charts.EM, this::draw);
    }
}
