package io.ticketing.app.ui.cluster;

import io.ticketing.app.drill.DrillPhase;
import io.ticketing.app.drill.DrillProgress;
import io.ticketing.app.drill.DrillRecord;
import io.ticketing.app.drill.Lab;
import io.ticketing.app.drill.LabStatus;
import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.ui.drill.DrillBanner;
import io.ticketing.app.ui.drill.DrillViewModel;
import io.ticketing.app.ui.drill.DrillsPane;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.ui.nodes.NodesPane;
import io.ticketing.app.ui.nodes.NodesViewModel;
import io.ticketing.app.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * Shows which node leads and what clients experience when the leader fails. It contains a chart of the nodes over time,
 * buttons that inject faults into locally started nodes, and the tabs for nodes and for drills (failover tests).
 */
public final class ClusterView extends BorderPane implements View {
    /**
     * The timeline is reset if the displayed time jumps by more than this. A live node reports four times per second,
     * so such a jump means that data was skipped.
     */
    private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final int TABS_EMS = 21;
    private static final int NODE_ROW_EMS = 3;

    private final Texts texts = Texts.forPackageOf(ClusterView.class);
    private final NodesViewModel nodes;
    private final Optional<DrillViewModel> drills;
    private final Supplier<ClockMapping> now;
    private final Consumer<Intent> intents;
    private final EmptyView nothing = new EmptyView(MaterialDesignS.SERVER_NETWORK, texts, "empty.none");
    private final FlowPane starts = new FlowPane(8, 8);
    private final Button stop = Buttons.of("lab-stop", texts.text("stop"), this::stopLab);
    private final FaultButtons faults = new FaultButtons(this::lab);
    private final LanesPane lanes;
    private final Optional<DrillBanner> banner;
    private final TabPane tabs = new TabPane();
    private final List<View> parts = new ArrayList<>();
    private ClusterTimeline timeline = new ClusterTimeline();
    private ConsoleState state = ConsoleState.EMPTY;
    private long frameNanos;
    private Optional<DrillRecord> newest;

    /**
     * Creates the view.
     *
     * @param drills the model of drills (failover tests); empty while an earlier time or a recording is shown, where no
     *     drill can run
     * @param now supplies the displayed time
     * @param connect opens the view for choosing a server
     */
    public ClusterView(
            NodesViewModel nodes,
            Optional<DrillViewModel> drills,
            Supplier<ClockMapping> now,
            Consumer<Intent> intents,
            Runnable connect) {
        this.nodes = nodes;
        this.drills = drills;
        this.now = now;
        this.intents = intents;
        this.lanes = new LanesPane(nodes, now, stop);
        this.banner = drills.map(DrillBanner::new);
        this.newest = newestResult();
        addTab("nodes", new NodesPane(nodes, () -> now.get().nowNanos()));
        drills.ifPresent(model -> addTab("drill", new DrillsPane(model)));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.setAccessibleText(texts.text("tabs"));
        // The tabs' hidden close buttons would otherwise keep an accessible text in the startup language.
        tabs.skinProperty().addListener((_, _, _) -> tabs.lookupAll(".tab-close-button")
                .forEach(close -> close.setAccessibleText(null)));
        offerStarts(connect);
        VBox page = new VBox(nothing, lanes, faults, tabs);
        tabs.setMinHeight(USE_PREF_SIZE);
        nothing.setMinHeight(USE_PREF_SIZE);
        List.of(nothing, lanes, tabs, stop, starts)
                .forEach(part -> part.managedProperty().bind(part.visibleProperty()));
        List.of(nothing, tabs).forEach(part -> VBox.setVgrow(part, Priority.ALWAYS));
        ScrollPane scroll = Panes.scrolling(page);
        scroll.setFitToHeight(true);
        setCenter(scroll);
        banner.ifPresent(this::setTop);
        getStyleClass().add("cluster-view");
        Retranslation.onLanguageChange(this, () -> tick(now.get().nowNanos()));
        tick(now.get().nowNanos());
    }

    private <P extends Node & View> void addTab(String id, P part) {
        Tab tab = new Tab(texts.text("tab." + id), part);
        tab.setId("tab-" + id);
        tabs.getTabs().add(tab);
        parts.add(part);
    }

    private void offerStarts(Runnable connect) {
        for (int size : List.of(3, 5)) {
            starts.getChildren()
                    .add(Buttons.of(
                            "lab-start-" + size,
                            texts.text("start." + size),
                            () -> intents.accept(new Intent.StartLocalCluster(size))));
        }
        starts.getChildren().getFirst().getStyleClass().add("accent");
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

    private void stopLab() {
        lab().ifPresent(Lab::stop);
        intents.accept(new Intent.Disconnect());
    }

    @Override
    public void showPart(String id) {
        tabs.getTabs().stream()
                .filter(tab -> tab.getId().equals("tab-" + id))
                .forEach(tabs.getSelectionModel()::select);
    }

    @Override
    public void accept(Frame frame) {
        long nowNanos = now.get().nowNanos();
        boolean isOther = !frame.state().target().equals(state.target());
        if (isOther || frame.newServer() || nowNanos < frameNanos || nowNanos - frameNanos > JUMP_NANOS) {
            timeline = new ClusterTimeline();
        }
        state = frame.state();
        frameNanos = nowNanos;
        nodes.accept(frame);
        drills.ifPresent(model -> model.accept(state));
        if (isOther) {
            showPart(lab().isPresent() ? "drill" : "nodes");
        }
        if (nodes.isCluster()) {
            timeline.accept(frame, nowNanos);
            followDrills(nowNanos);
        }
    }

    private void followDrills(long nowNanos) {
        Optional<DrillProgress> drill = drills.flatMap(DrillViewModel::running);
        timeline.setLoaded(
                lab().isPresent()
                        || drill.filter(progress -> progress.grants() > 0 && progress.phase() != DrillPhase.CHECKING)
                                .isPresent(),
                nowNanos);
        drill.flatMap(DrillProgress::injection).ifPresent(timeline::mark);
        lab().ifPresent(there -> there.status().injections().forEach(timeline::mark));
        if (!newest.equals(newestResult())) {
            newest = newestResult();
            newest.map(DrillRecord::result)
                    .filter(result -> timeline.faults().contains(result.injection()))
                    .ifPresent(timeline::measured);
        }
    }

    @Override
    public void tick(long nowNanos) {
        followDrills(nowNanos);
        LabStatus status = lab().map(Lab::status).orElse(LabStatus.NONE);
        arrange();
        lanes.show(timeline, status, nowNanos);
        faults.show(status, state.nodes().leader().map(NodeState::slot).orElse(NodeState.NO_SLOT));
        banner.ifPresent(DrillBanner::refresh);
        parts.forEach(part -> part.tick(nowNanos));
    }

    private void arrange() {
        boolean isCluster = nodes.isCluster();
        lanes.setVisible(isCluster);
        nothing.setVisible(!isCluster);
        tabs.setVisible(isCluster || newest.isPresent());
        tabs.getTabs().getFirst().setDisable(!isCluster && tabs.isVisible());
        // The node table is as tall as its rows, and must leave space for the pane that compares a follower's keys with
        // the leader's.
        int rows = tabs.getSelectionModel().isSelected(0) ? nodes.lines().size() : 0;
        tabs.setStyle("-fx-pref-height: " + (TABS_EMS + NODE_ROW_EMS * rows) + "em;");
        starts.setVisible(drills.isPresent() && !state.isStarting());
        stop.setVisible(lab().isPresent());
        faults.setDisable(drills.filter(DrillViewModel::allowsClicks).isEmpty());
        if (state.problem().isPresent()) {
            nothing.showMessage(
                    texts.text("failed"), Texts.localized(state.problem().get()));
        } else if (state.isStarting()) {
            nothing.showMessage("empty.starting");
        } else {
            nothing.showMessage(nodes.isConnected() ? "empty.single" : "empty.none");
        }
        if (!isCluster && tabs.isVisible()) {
            showPart("drill");
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> moment) {
        return Stream.concat(
                        Stream.of(new Exportable.Chart("cluster-lanes", lanes::drawing)),
                        parts.stream().flatMap(part -> part.exports(moment).stream()))
                .toList();
    }
}
