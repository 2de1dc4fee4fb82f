package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.cluster.drills.DrillBanner;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.cluster.drills.ResultsPane;
import io.ticketing.app.console.views.cluster.drills.TestBar;
import io.ticketing.app.console.views.cluster.drills.TestSummaryPane;
import io.ticketing.app.console.views.cluster.drills.TestViewModel;
import io.ticketing.app.console.views.cluster.nodes.NodesPane;
import io.ticketing.app.console.views.cluster.nodes.NodesViewModel;
import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.run.ApplicationStatus;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ComboBox;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.controlsfx.control.SegmentedButton;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * Shows the connected server or cluster. For a single server, it shows the server's health and activity. For a cluster,
 * it shows a chart of the nodes over time, with either the table of nodes or the failover test, and the results of drills.
 */
public final class ClusterView extends BorderPane implements View {
    private static final List<Integer> LOCAL_CLUSTER_SIZES = List.of(3, 5);

    private final Texts texts = Texts.forPackageOf(ClusterView.class);
    private final NodesViewModel nodes;
    private final Optional<DrillViewModel> drills;
    private final Supplier<ClockMapping> now;
    private final Consumer<Intent> intents;
    private final EmptyView nothing = new EmptyView(MaterialDesignS.SERVER_NETWORK, texts, "empty.none");
    private final FlowPane starts = new FlowPane(8, 8);
    private final Button stop;
    private final Button kill = Buttons.of("lab-kill-leader", texts.text("kill"), this::killLeader);
    private final LanesPane lanes;
    private final Optional<DrillBanner> banner;
    private final ServerPane server = new ServerPane();
    private final NodesPane nodesPane;
    private final TestViewModel test;
    private final Optional<TestBar> testBar;
    private final TestSummaryPane summary;
    private final Optional<ResultsPane> results;
    private final ComboBox<WireVersion> wire = Inputs.list(
            "lab-wire",
            List.of(WireVersion.V0_3, WireVersion.V0_4),
            WireVersion.V0_3,
            each -> texts.text("listener", each.label()));
    private final ObjectProperty<Part> part = new SimpleObjectProperty<>(Part.STATUS);
    private final SegmentedButton partChoice = Segments.of("cluster", one -> texts.text("part." + one), part);
    private final MenuButton startMenu = new MenuButton(texts.text("start.menu"));
    private ApplicationTimeline application = new ApplicationTimeline();
    private ConsoleState state = ConsoleState.EMPTY;
    private boolean wasDrilling;
    private Optional<DrillRecord> newestBeforeDrill = Optional.empty();

    private enum Part {
        STATUS,
        DRILLS,
        RESULTS
    }

    /**
     * Creates the view.
     *
     * @param drills the model of drills; empty while an earlier time or a recording is shown, where no drill can run
     * @param now supplies the displayed time
     * @param stopLab stops the local cluster and disconnects from it
     * @param connect opens the view for choosing a server
     */
    public ClusterView(
            NodesViewModel nodes,
            Optional<DrillViewModel> drills,
            TestViewModel test,
            Supplier<ClockMapping> now,
            Consumer<Intent> intents,
            Runnable stopLab,
            Runnable connect) {
        this.nodes = nodes;
        this.drills = drills;
        this.now = now;
        this.intents = intents;
        this.lanes = new LanesPane(nodes, now);
        this.stop = Buttons.deliberate(Buttons.of("lab-stop", texts.text("stop"), stopLab));

        Buttons.deliberate(kill);
        this.banner = drills.map(DrillBanner::new);
        this.test = test;
        this.testBar = drills.map(model -> new TestBar(test, model));
        this.summary = new TestSummaryPane(test);
        this.nodesPane = new NodesPane(nodes, now);
        this.results = drills.map(ResultsPane::new);
        offerStarts(connect);
        VBox head = new VBox(new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                partChoice,
                kill,
                Panes.spacer(),
                lanes.spanChoice(),
                startMenu,
                stop));
        testBar.ifPresent(head.getChildren()::add);
        banner.ifPresent(head.getChildren()::add);
        setTop(head);
        setCenter(page());
        setBottom(summary);
        Stream.of(partChoice, kill, lanes.spanChoice(), startMenu, stop, starts)
                .forEach(ClusterView::collapseWhileHidden);
        part.addListener(_ -> tick(now.get().nowNanos()));
        getStyleClass().add("cluster-view");
        Retranslation.onLanguageChange(this, () -> tick(now.get().nowNanos()));
        tick(now.get().nowNanos());
    }

    private ScrollPane page() {
        VBox content = new VBox(nothing, server, lanes, nodesPane);
        results.ifPresent(content.getChildren()::add);
        content.getChildren().forEach(ClusterView::collapseWhileHidden);
        nothing.setMinHeight(USE_PREF_SIZE);
        Stream.concat(Stream.of(nothing, lanes, nodesPane), results.stream())
                .forEach(each -> VBox.setVgrow(each, Priority.ALWAYS));
        ScrollPane scroll = Panes.scrolling(content);
        scroll.setFitToHeight(true);
        return scroll;
    }

    private static void collapseWhileHidden(Node node) {
        node.managedProperty().bind(node.visibleProperty());
    }

    private void offerStarts(Runnable connect) {
        for (int size : LOCAL_CLUSTER_SIZES) {
            Runnable start = () -> intents.accept(new Intent.StartLocalCluster(size, wire.getValue()));
            starts.getChildren().add(Buttons.of("lab-start-" + size, texts.text("start." + size), start));
            MenuItem item = new MenuItem(texts.text("start." + size));
            item.setOnAction(_ -> start.run());
            startMenu.getItems().add(item);
        }
        startMenu.setId("lab-start");
        starts.getChildren().getFirst().getStyleClass().add("accent");
        wire.setAccessibleText(texts.text("start.wire"));
        starts.getChildren().add(wire);
        starts.getChildren().add(Buttons.of("cluster-connect", texts.text("connect"), connect));
        starts.setAlignment(Pos.CENTER);
        nothing.getChildren().add(starts);
    }

    private Optional<Lab> lab() {
        return drills.flatMap(DrillViewModel::lab);
    }

    private Optional<DrillRecord> newestResult() {
        return drills.flatMap(model -> model.results().stream().findFirst());
    }

    /** Returns the slot of the leader, unless it has just been killed and the console has not noticed yet. */
    private Optional<Integer> livingLeader() {
        InjectedFaults faults = injectedFaults();
        return state.nodes()
                .leader()
                .map(NodeState::slot)
                .filter(slot -> !faults.active().contains(PlacedFault.of(Fault.SIGKILL, slot)));
    }

    private InjectedFaults injectedFaults() {
        return drills.map(DrillViewModel::injectedFaults).orElse(InjectedFaults.NONE);
    }

    private void killLeader() {
        lab().ifPresent(there -> livingLeader().ifPresent(slot -> there.inject(PlacedFault.of(Fault.SIGKILL, slot))));
    }

    @Override
    public void showPart(String id) {
        part.set(id.equals("drill") && drills.isPresent() ? Part.DRILLS : Part.STATUS);
    }

    @Override
    public Optional<String> shownPart() {
        return Optional.of(part.get() == Part.STATUS ? "nodes" : "drill");
    }

    @Override
    public void accept(Frame frame) {
        long nowNanos = now.get().nowNanos();
        boolean isOther = !frame.state().target().equals(state.target());
        state = frame.state();
        nodes.accept(frame);
        drills.ifPresent(model -> model.accept(state));
        test.accept(frame);
        if (isOther) {
            application = new ApplicationTimeline();
            part.set(lab().isPresent() ? Part.DRILLS : Part.STATUS);
        }
        if (nodes.isCluster()) {
            followApplication(nowNanos);
        }
    }

    /** This also runs while another view is open, because the relay soon drops the holds that show a standstill. */
    private void followApplication(long nowNanos) {
        application.update(
                lab().map(Lab::application).orElse(ApplicationStatus.NONE).activity(),
                lab().map(Lab::status).orElse(LabStatus.NONE).injections(),
                lanes.span(),
                nowNanos);
    }

    @Override
    public void tick(long nowNanos) {
        followApplication(nowNanos);
        test.follow(nowNanos);
        followDrill();
        arrange();
        banner.ifPresent(DrillBanner::refresh);
        LabStatus status = lab().map(Lab::status).orElse(LabStatus.NONE);
        nodes.setExitReasons(status.exitReasons());
        InjectedFaults faults = injectedFaults();
        nodes.setFaulted(slot -> !faults.of(slot).isEmpty());
        if (server.isVisible()) {
            server.show(state.nodes().all().getFirst(), now.get());
        }
        if (lanes.isVisible()) {
            lanes.show(
                    test.timeline(),
                    application,
                    lab(),
                    Optional.of(test).filter(_ -> part.get() == Part.DRILLS).map(TestViewModel::record),
                    nowNanos);
        }
        if (nodesPane.isVisible()) {
            nodesPane.tick(nowNanos);
        }
        // The results are updated even while they are hidden, because that looks for results of other programs.
        results.ifPresent(pane -> pane.tick(nowNanos));
    }

    /** Leads from a drill that has ended to its result. */
    private void followDrill() {
        boolean isDrilling = drills.flatMap(DrillViewModel::running).isPresent();
        boolean hasResult = wasDrilling && !isDrilling && !newestResult().equals(newestBeforeDrill);
        if (!isDrilling) {
            newestBeforeDrill = newestResult();
        }
        wasDrilling = isDrilling;
        if (hasResult && part.get() == Part.DRILLS) {
            part.set(Part.RESULTS);
        }
    }

    private void arrange() {
        boolean isCluster = nodes.isCluster();
        boolean isChosen =
                nodes.isConnected() && !state.isStarting() && state.problem().isEmpty();
        Part shown = isChosen || isCluster ? part.get() : Part.DRILLS;
        boolean showsDrills = shown == Part.DRILLS;
        boolean isSingle = isChosen && !isCluster && state.facts().isWelcomed();

        partChoice.setVisible(drills.isPresent() && (isChosen || isCluster));
        server.setVisible(isSingle && shown == Part.STATUS);
        startMenu.setVisible(server.isVisible() && drills.isPresent());
        lanes.setVisible(isCluster && shown != Part.RESULTS);
        lanes.spanChoice().setVisible(lanes.isVisible());
        nodesPane.setVisible(isCluster && shown == Part.STATUS);
        results.ifPresent(pane -> pane.setVisible(shown == Part.RESULTS
                || (!partChoice.isVisible() && newestResult().isPresent())));
        arrangeTest(showsDrills && drills.isPresent());
        stop.setVisible(lab().isPresent());
        starts.setVisible(drills.isPresent() && !state.isStarting());
        nothing.setVisible(!isCluster && !server.isVisible() && shown != Part.RESULTS);
        explain(showsDrills);
    }

    private void arrangeTest(boolean isShown) {
        boolean allowsClicks = drills.filter(DrillViewModel::allowsClicks).isPresent() && !test.isPlaying();
        kill.setVisible(isShown && lab().isPresent());
        kill.setDisable(!allowsClicks || livingLeader().isEmpty());
        lanes.arrange(isShown, kill.isVisible(), allowsClicks);
        testBar.ifPresent(bar -> bar.setVisible(isShown));
        if (isShown) {
            testBar.ifPresent(TestBar::refresh);
            summary.refresh();
        } else {
            summary.setVisible(false);
        }
    }

    private void explain(boolean showsDrills) {
        if (state.problem().isPresent()) {
            nothing.showMessage(
                    texts.text("failed"), Texts.localized(state.problem().get()));
        } else if (state.isStarting()) {
            nothing.showMessage("empty.starting");
        } else if (nodes.isConnected()) {
            nothing.showMessage(showsDrills ? "empty.drills" : "empty.unseen");
        } else {
            nothing.showMessage("empty.none");
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> moment) {
        return Stream.of(
                        List.<Exportable>of(new Exportable.Chart("cluster-lanes", lanes::drawing)),
                        nodesPane.exports(moment),
                        results.map(pane -> pane.exports(moment)).orElse(List.of()))
                .flatMap(List::stream)
                .toList();
    }
}
