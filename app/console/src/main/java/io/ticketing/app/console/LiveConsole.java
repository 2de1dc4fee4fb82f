package io.ticketing.app.console;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.connect.TunnelDialogs;
import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.RecordingsViewModel;
import io.ticketing.app.console.pages.start.StartServices;
import io.ticketing.app.console.shell.ConsoleServices;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.LeaveConfirmation;
import io.ticketing.app.console.shell.SavedServerNotices;
import io.ticketing.app.console.shell.WindowMode;
import io.ticketing.app.console.status.LinkFormatter;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.drills.run.Drills;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.IntentRunner;
import io.ticketing.app.operations.action.MarkSources;
import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.analysis.LiveAnalysis;
import io.ticketing.app.operations.analysis.free.FreeWatches;
import io.ticketing.app.operations.connection.tunnel.TunnelPrompts;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.BackgroundRecorder;
import io.ticketing.app.operations.recording.TappedNetwork;
import io.ticketing.app.operations.recording.history.Backfill;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.discovery.NodeRecall;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.SleepWatch;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.support.doctor.PortGuard;
import io.ticketing.problem.Problem;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One window that connects to servers, with its own store and connections. Create and close it on any thread, and use it
 * in between only on the JavaFX thread.
 */
public final class LiveConsole implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LiveConsole.class);
    private static final String TITLE = "Ticketing Console";
    private static final long SAVE_LAYOUT_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final LongSupplier nanoTime = System::nanoTime;
    private final Store store = new Store(nanoTime);
    private final SleepWatch sleep = SleepWatch.start(store, nanoTime, InstantSource.system());
    private final LiveAnalysis analysis = new LiveAnalysis(store, nanoTime, InstantSource.system());
    private final Backfill backfill = Backfill.into(analysis, store, this::showProblemLater);
    private final BackgroundRecorder recorder = new BackgroundRecorder(nanoTime, InstantSource.system());
    private final ConsoleEnvironment environment;
    private final SharedServices shared;
    private final ConnectViewModel servers;
    private final Drills drills;
    private final AuditTrail audit;
    private final IntentRunner runner;
    private final LeaveConfirmation intentsOfWindow;
    private final NodeRecall recall;
    private final Runnable stopFollowingSettings;
    private final CountDownLatch isShown = new CountDownLatch(1);
    private final ObjectProperty<List<Problem>> mistakes = new SimpleObjectProperty<>(List.of());
    private @Nullable Parts parts;
    private long layoutSavedNanos = nanoTime.getAsLong();
    private volatile boolean hasSimulatedClients;

    /** The parts that exist once the console has a stage. */
    public record Parts(
            Stage stage,
            ConsoleWindow window,
            ServerNames names,
            FxBridge bridge,
            HistoryViewModel history,
            RecordingsViewModel recordings) {}

    public LiveConsole(SharedServices shared, ConsoleEnvironment environment, boolean isReadOnly) {
        this.shared = shared;
        this.environment = environment;
        ConsoleSecrets secrets = shared.secrets();
        TunnelPrompts tunnelPrompts = new TunnelDialogs(() -> parts().stage(), FxBridge::later);
        store.listen(new ConnectionLogger());
        store.listen(new PortGuard(
                store,
                environment.portCheck(),
                Thread.ofPlatform().name("console-ports").daemon()::start,
                this::showProblemLater));
        recall = new NodeRecall(store, shared.nodes(), tunnelPrompts, this::showProblemLater);
        store.listen(recall);
        recorder.keepJournalOf(store::state);
        MarkSources marks = new MarkSources(
                isReadOnly,
                (server, nodes) -> shared.settings().latest().profiles().safeguardsIfSaved(server, nodes));
        drills = environment.drills();
        DrillResults results = drills.results();
        shared.reader().execute(() -> results.keepBeside(shared.file().path()));
        audit = AuditTrail.ofThisProcess(shared.audit(), this::showProblemLater);
        runner = new IntentRunner(
                store,
                new TappedNetwork(environment.network().apply(tunnelPrompts), recorder.tap()),
                environment.sandbox(),
                nanoTime,
                audit,
                marks);
        runner.onWarning(this::showProblemLater);
        intentsOfWindow = new LeaveConfirmation(
                store::state,
                () -> new ClockMapping(nanoTime.getAsLong(), System.currentTimeMillis()),
                () -> parts().stage(),
                this::run);
        servers = new ConnectViewModel(
                shared.settings(),
                shared.tokens(),
                secrets.tokens(),
                intentsOfWindow,
                new ConnectionDoctor(marks, secrets.identity(), environment.checkTimeout(), tunnelPrompts),
                shared.slowWork(),
                FxBridge::later,
                InstantSource.system());
        stopFollowingSettings = shared.settings().listen(() -> {
            runner.run(new Intent.ApplySavedMarks());
            FxBridge.later(this::showSavedServers);
        });
    }

    private void showSavedServers() {
        servers.refresh();
        mistakes.set(shared.settings().mistakes());
    }

    public ConnectViewModel servers() {
        return servers;
    }

    public Parts parts() {
        return Objects.requireNonNull(parts);
    }

    /** Carries out what the user asked for. Any thread may call it. */
    public void run(Intent intent) {
        if (intent instanceof Intent.Connect connect) {
            shared.statuses().opened(connect.target());
        } else if (intent instanceof Intent.StartSandbox start) {
            hasSimulatedClients = start.withLoad();
        }
        runner.run(intent);
    }

    private void stopLocalCluster() {
        drills.lab().stop();
        run(new Intent.Disconnect());
    }

    /** Builds the window on a stage that is not shown yet. The server that was asked for is read meanwhile. */
    public void setUp(Stage stage, Startup asked, Consumer<Profile> openInNewWindow) {
        ReplayWindowFactory replays = new ReplayWindowFactory(
                shared.settings(), shared.worker(), shared.reader(), nanoTime, environment, shared.audit(), servers);
        HistoryViewModel history = new HistoryDisplay(stage, replays, recorder.tap()).model();
        RecordingsViewModel recordings = new RecordingsViewModel(
                recorder, nanoTime, replays::open, LiveConsole::openInBackground, FxBridge::later);
        ServerNames names = new ServerNames(environment.hostNames().get());
        backfill.prepareWith(server -> {
            // The window reads the names, and needs the processor first.
            isShown.await();
            if (!shared.settings().current().namesOf(server).file().isEmpty()) {
                names.awaitReadFor(server, SharedServices.NAMES_TIMEOUT);
            }
            names.awaitShared(() -> store.state().journal(), SharedServices.NAMES_TIMEOUT);
            return server;
        });
        Ticker ticker = new Ticker(nanoTime);
        FxBridge bridge = new FxBridge(store, ticker);
        connect(asked);
        ConsoleWindow window = new ConsoleWindow(new ConsoleServices(
                shared.settings(),
                servers,
                names,
                environment.documents(),
                intentsOfWindow,
                () -> intentsOfWindow.confirm(this::stopLocalCluster),
                WindowClocks.live(nanoTime),
                shared.worker(),
                FxBridge::later,
                environment.owners(),
                new DrillViewModel(drills, shared.secrets().identity(), shared.worker(), FxBridge::later),
                analysis.insights(),
                analysis.alarms(),
                shared.audit(),
                new WindowMode.LiveMode(
                        recordings,
                        Optional.of(history),
                        new StartServices(shared.statuses(), openInNewWindow, mistakes),
                        audit::idOf,
                        new FreeWatches(store, names::table, nanoTime))));

        bridge.addView(window::accept);
        bridge.addView(frame -> window.setDemo(frame.state().sandbox() && hasSimulatedClients));
        bridge.addView(frame -> intentsOfWindow.follow(frame.state()));
        SavedServerNotices savedNotices = new SavedServerNotices(window.notifier());
        bridge.addView(frame -> savedNotices.accept(frame.state()));
        mistakes.subscribe(savedNotices::report);
        Runnable retitle = () -> stage.setTitle(
                titleOf(window.ownLockWarning().getValue(), window.keys().state()));
        bridge.addView(_ -> retitle.run());
        window.ownLockWarning().subscribe(retitle);
        stage.setOnCloseRequest(request -> {
            request.consume();
            intentsOfWindow.confirm(stage::close);
        });
        ConsoleStage.setUp(stage, TITLE, window, ticker);
        window.restoreBounds(stage);
        stage.addEventHandler(WindowEvent.WINDOW_HIDING, _ -> window.saveLayout());
        saveLayoutRegularly(window, ticker);
        parts = new Parts(stage, window, names, bridge, history, recordings);
        servers.onLink(linkOpener(Runnable::run)::open);
    }

    private LinkOpener linkOpener(Executor inWindow) {
        return new LinkOpener(
                () -> shared.settings().current().profiles(),
                store::state,
                servers,
                problem -> inWindow.execute(() -> {
                    bringToFront();
                    showProblem(problem);
                }),
                (server, place) -> inWindow.execute(() -> {
                    bringToFront();
                    parts().window().follow(server, place);
                }));
    }

    /** At a logout or a crash of the display, the program ends without another chance to save. */
    private void saveLayoutRegularly(ConsoleWindow window, Ticker ticker) {
        LongConsumer save = nowNanos -> {
            if (parts().stage().isShowing() && nowNanos - layoutSavedNanos >= SAVE_LAYOUT_EVERY_NANOS) {
                layoutSavedNanos = nowNanos;
                window.saveLayout();
            }
        };
        ticker.onTick(save);
        ticker.onHiddenTick(save);
    }

    /** A link may be pasted into the window of a recording, behind which this one is hidden or has never been shown. */
    private void bringToFront() {
        if (!parts().stage().isShowing()) {
            show();
        }
        parts().stage().toFront();
    }

    /** Puts what matters most first, because a task bar cuts the end of a title, which is all that a minimised window shows. */
    private static String titleOf(String warning, ConsoleState state) {
        String server = state.target().isEmpty() ? "" : new LinkFormatter().server(state);
        return Stream.of(warning, server, TITLE).filter(part -> !part.isEmpty()).collect(Collectors.joining(" - "));
    }

    /** Opens a recording on its own thread, so that it does not wait for other recordings to be opened or compared. */
    private static void openInBackground(Runnable opening) {
        Thread.ofVirtual().name("console-opening").start(opening);
    }

    public void show() {
        Parts shown = parts();
        // A window that has a server by now need not draw the start page first.
        Bugs.surviving("the first frame", shown.bridge()::deliver).run();
        shown.stage().show();
        isShown.countDown();
        shown.window().shownIn(shown.stage());
        shown.window().enableDesktopNotices(environment.desktop());
        showSavedServers();
        shared.reader()
                .execute(() -> SavedEventsNotice.takeFor(environment.events())
                        .ifPresent(notice ->
                                FxBridge.later(() -> shown.window().notifier().inform(Texts.localized(notice)))));
    }

    /** The window does not exist yet, so what it has to show is put off. */
    private void connect(Startup asked) {
        new StartupConnector(
                        shared.settings().current().profiles(),
                        servers,
                        linkOpener(FxBridge::later),
                        this::run,
                        shared.secrets().tokens(),
                        this::showProblemLater)
                .connect(asked);
    }

    private void showProblemLater(Problem problem) {
        FxBridge.later(() -> showProblem(problem));
    }

    void showProblem(Problem problem) {
        LOG.warn("{}", problem);
        if (parts != null) {
            parts.window().notifier().warn(Texts.localized(problem));
        }
    }

    /** Ends the connections and any local server, which can take seconds. */
    @Override
    public void close() {
        stopFollowingSettings.run();
        if (parts != null) {
            parts.bridge().close();
        }
        drills.close();
        recall.close();
        runner.close();
        recorder.close();
        backfill.close();
        analysis.close();
        sleep.close();
        store.close();
    }
}
