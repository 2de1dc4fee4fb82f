package io.ticketing.app.ui.shell;

import io.ticketing.app.fx.Frame;
import io.ticketing.app.scenario.ScenarioFiles;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.ui.alarms.AlarmsView;
import io.ticketing.app.ui.alarms.AlarmsViewModel;
import io.ticketing.app.ui.alarms.ThresholdsForm;
import io.ticketing.app.ui.audit.AuditView;
import io.ticketing.app.ui.audit.AuditViewModel;
import io.ticketing.app.ui.connect.ConnectView;
import io.ticketing.app.ui.contention.ContentionView;
import io.ticketing.app.ui.contention.ContentionViewModel;
import io.ticketing.app.ui.drill.DrillView;
import io.ticketing.app.ui.events.EventTabs;
import io.ticketing.app.ui.events.EventsViewModel;
import io.ticketing.app.ui.events.RecordedEventsView;
import io.ticketing.app.ui.matrix.MatrixView;
import io.ticketing.app.ui.matrix.MatrixViewModel;
import io.ticketing.app.ui.matrix.ScenarioShelf;
import io.ticketing.app.ui.nodes.NodesView;
import io.ticketing.app.ui.recordings.ComparisonView;
import io.ticketing.app.ui.recordings.RecordingsView;
import io.ticketing.app.ui.recordings.RecordingsViewModel;
import io.ticketing.app.ui.recordings.ReplayViewModel;
import io.ticketing.app.ui.requests.RequestsView;
import io.ticketing.app.ui.timeline.TimeLineView;
import io.ticketing.app.ui.waitgraph.WaitGraphView;
import io.ticketing.app.ui.waitgraph.WaitGraphViewModel;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javafx.scene.Node;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignG;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Makes the views that the rail leads to, with what each can export. */
final class FeatureMaker {
    private final Texts texts = Texts.beside(FeatureMaker.class);
    private final ConsoleServices services;
    private final Navigation ways;
    private final Workbench workbench;
    private final EventsViewModel events;
    private final WindowDialogs dialogs;

    FeatureMaker(ConsoleServices services, Navigation ways, Workbench workbench, WindowDialogs dialogs) {
        this.services = services;
        this.ways = ways;
        this.workbench = workbench;
        this.events = workbench.events();
        this.dialogs = dialogs;
    }

    /** All that have something to show, in the order of the rail; a view that has nothing is not made. */
    List<Feature> make(Runnable beginTour) {
        return switch (services.recordings()) {
            case RecordingsPart.OfPresent present -> ofPresent(present.model(), beginTour);
            case RecordingsPart.OfPast past -> ofPast(past.model());
        };
    }

    private List<Feature> ofPresent(RecordingsViewModel recordings, Runnable beginTour) {
        return List.of(
                keys(),
                contention(),
                waitGraph(),
                timeLine(ways.timeLine()),
                events(),
                requests(ways.requests()),
                nodes(),
                alarms(),
                matrix(),
                drill(),
                audit(),
                recordings(recordings),
                connect(beginTour));
    }

    /** Without those that need a server: there is nobody to ask. */
    private List<Feature> ofPast(ReplayViewModel replay) {
        return List.of(
                keys(),
                contention(),
                waitGraph(),
                timeLine(ways.timeLine()),
                recordedEvents(),
                nodes(),
                alarms(),
                matrix(),
                comparison(replay));
    }

    /** The way to a view, with the title that its name has among the strings. */
    private Feature feature(String id, Ikon icon, Node view, Consumer<Frame> accept, LongConsumer tick) {
        return new Feature(id, texts.text("feature." + id), icon, view, accept, tick, List::of);
    }

    private Feature keys() {
        return feature("keys", MaterialDesignK.KEY_VARIANT, workbench.view(), workbench::accept, workbench::tick)
                .exporting(() -> workbench.keys().exports(services::now));
    }

    private Feature timeLine(TimeLineView view) {
        return feature("timeline", MaterialDesignC.CHART_TIMELINE, view, view::accept, view::tick)
                .exporting(view::exports);
    }

    private Feature requests(RequestsView view) {
        return feature("requests", MaterialDesignS.SWAP_HORIZONTAL, view, view::accept, view::tick)
                .exporting(() -> view.exports(services::now));
    }

    private Feature contention() {
        ContentionView view = new ContentionView(
                new ContentionViewModel(services.insights()), services.clocks(), ways::lead, ways.views()::openConnect);
        return feature("contention", MaterialDesignC.CHART_BAR, view, view::accept, view::tick)
                .exporting(() -> view.exports(services::now));
    }

    private Feature waitGraph() {
        WaitGraphView view = new WaitGraphView(
                new WaitGraphViewModel(services.insights()), services.clocks(), ways::lead, ways.views()::openConnect);
        return feature("waitgraph", MaterialDesignG.GRAPH_OUTLINE, view, view::accept, view::tick)
                .exporting(() -> view.exports(services::now));
    }

    private Feature events() {
        SettingsKeeper settings = services.settings();
        EventTabs view = new EventTabs(
                events,
                services.archive(),
                settings.now().history(),
                next -> settings.change(was -> was.withHistory(next)),
                services.fx());
        return feature("events", MaterialDesignF.FORMAT_LIST_BULLETED, view, view::accept, _ -> view.tick())
                .exporting(view::exports);
    }

    private Feature recordedEvents() {
        RecordedEventsView view = new RecordedEventsView(events);
        return feature("events", MaterialDesignF.FORMAT_LIST_BULLETED, view, events::accept, _ -> {})
                .exporting(view::exports);
    }

    private Feature nodes() {
        NodesView view = new NodesView(ways.nodes(), services.clocks().shown(), ways.views()::openConnect);
        return feature("nodes", MaterialDesignS.SERVER_NETWORK, view, view::accept, view::tick)
                .exporting(() -> view.exports(services::now));
    }

    private Feature alarms() {
        AlarmsView view = new AlarmsView(
                new AlarmsViewModel(services.alarms()),
                new ThresholdsForm(services.alarms(), services.settings()),
                services.clocks().shown(),
                ways::lead,
                ways.views()::openConnect);
        return feature("alarms", MaterialDesignB.BELL_OUTLINE, view, view::accept, view::tick)
                .exporting(view::exports);
    }

    private Feature matrix() {
        ScenarioShelf shelf = new ScenarioShelf(ScenarioFiles.readable(), services.worker(), services.fx());
        MatrixView view = new MatrixView(new MatrixViewModel(), events, shelf);
        return feature("rows", MaterialDesignT.TABLE_CHECK, view, view::accept, view::tick);
    }

    private Feature drill() {
        DrillView view = new DrillView(services.drill());
        return feature("drill", MaterialDesignP.PULSE, view, view::accept, _ -> {})
                .exporting(() -> view.exports(services::now));
    }

    private Feature audit() {
        AuditView view = new AuditView(
                new AuditViewModel(services.audit(), services.worker(), services.fx()), dialogs::openExport);
        return feature("audit", MaterialDesignC.CLIPBOARD_TEXT_CLOCK_OUTLINE, view, _ -> {}, _ -> {})
                .exporting(view::exports);
    }

    private Feature recordings(RecordingsViewModel model) {
        RecordingsView view = new RecordingsView(model);
        return feature("recordings", MaterialDesignR.RECORD_REC, view, view::accept, view::tick);
    }

    private Feature comparison(ReplayViewModel model) {
        ComparisonView view = new ComparisonView(model);
        return feature("compare", MaterialDesignC.COMPARE_HORIZONTAL, view, _ -> {}, _ -> view.tick());
    }

    private Feature connect(Runnable beginTour) {
        ConnectView view = new ConnectView(services.servers(), services.intents(), services.worker(), services.fx());
        view.offerTour(beginTour);
        return feature("connect", MaterialDesignL.LAN_CONNECT, view, view::accept, view::tick);
    }
}
