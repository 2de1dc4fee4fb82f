package io.ticketing.app.console.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.ConnectionDoctor;
import io.ticketing.app.console.HistoryDisplay;
import io.ticketing.app.console.ReplayWindowFactory;
import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.RecordingsViewModel;
import io.ticketing.app.console.pages.start.StartServices;
import io.ticketing.app.console.shell.ConsoleServices;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.Views;
import io.ticketing.app.console.shell.WindowMode;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.drills.run.FakeDrills;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.IntentRunner;
import io.ticketing.app.operations.action.RequestGuard;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.analysis.InsightFeed;
import io.ticketing.app.operations.analysis.alarms.AlarmFeed;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.analysis.serverstatus.StatusBoard;
import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.TcpNetwork;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.recording.BackgroundRecorder;
import io.ticketing.app.operations.recording.TappedNetwork;
import io.ticketing.app.operations.recording.archive.DiskArchive;
import io.ticketing.app.operations.recording.history.Backfill;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.keyring.FakeKeyring;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.ClusterObservations;
import io.ticketing.app.operations.state.Store;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/** The whole console on a stage, backed by a fake network. */
public final class ConsoleFixture {
    public static final Target TARGET =
            new Target("prod-eu", new HostPort("10.0.3.1", 5225), new HostPort("10.0.3.1", 5325));

    public final FakeNetwork network = new FakeNetwork();
    public final FakeDrills drills = new FakeDrills();
    public final FakeKeyring keyring = new FakeKeyring();
    public final ConnectViewModel servers;
    public final ServerNames names =
            new ServerNames(new ReverseDnsCache(_ -> "host.example", Runnable::run, System::nanoTime));
    final BackgroundRecorder recorder = new BackgroundRecorder(System::nanoTime, InstantSource.system());
    public final ReplayWindowFactory recordings;
    public final HistoryViewModel history;
    public final ConsoleWindow window;
    public final Scene scene;
    public final List<Profile> newWindows = new CopyOnWriteArrayList<>();
    public volatile Function<Profile, ServerStatus> statuses =
            _ -> new ServerStatus.NotChecked(ServerStatus.Obstacle.TOKEN);
    public final SettingsStore keeper;
    private final ExecutorService worker = new SerialExecutor("test-worker");
    private final Store store = new Store(System::nanoTime);
    private final InsightFeed insights = new InsightFeed(store, System::nanoTime);
    private final DiskArchive archive;
    private final AlarmFeed alarms = new AlarmFeed(store, System::nanoTime, InstantSource.system());
    private final Backfill backfill = new Backfill(store, insights, alarms, _ -> {});
    private final IntentRunner runner;
    private final FxBridge bridge;
    private final Ticker ticker = new Ticker(System::nanoTime);

    /** Creates and shows the console. Call it on the JavaFX thread. */
    public ConsoleFixture(Stage stage, Path settings, Settings.Theme theme, double width, double height) {
        AuditFile audit = new AuditFile(settings.resolveSibling("audit.jsonl"));
        AuditTrail trail = new AuditTrail(audit, InstantSource.system(), "operator", "run", _ -> {});
        archive = new DiskArchive(
                store, settings.resolveSibling("events"), System::nanoTime, InstantSource.system(), _ -> {});
        runner = new IntentRunner(
                store,
                new TappedNetwork(network, recorder.tap()),
                new StubSandbox(),
                System::nanoTime,
                trail,
                new RequestGuard(false));
        keeper = new SettingsStore(
                new SettingsFile(settings),
                new SettingsFile(settings).load().settings().withTheme(theme),
                _ -> {});
        servers = new ConnectViewModel(
                keeper,
                keyring.tokenStore(settings.resolveSibling("tokens.sealed")),
                Tokens.NONE,
                runner::run,
                new ConnectionDoctor(new RequestGuard(false), Optional.empty(), Duration.ofMinutes(1)),
                worker,
                FxBridge::later,
                InstantSource.system());
        recordings = new ReplayWindowFactory(keeper, worker, worker, System::nanoTime, drills, audit, archive, servers);
        history = new HistoryDisplay(stage, recordings).model();
        window = new ConsoleWindow(new ConsoleServices(
                keeper,
                servers,
                names,
                settings.resolveSibling("home"),
                runner::run,
                WindowClocks.live(System::nanoTime),
                worker,
                FxBridge::later,
                () -> 4_711,
                new DrillViewModel(drills, Optional.empty(), worker, FxBridge::later),
                insights,
                alarms,
                audit,
                archive,
                new WindowMode.LiveMode(
                        new RecordingsViewModel(recorder, System::nanoTime, recordings::open, worker, FxBridge::later),
                        Optional.of(history),
                        new StartServices(
                                new StatusBoard(
                                        server -> statuses.apply(server), Runnable::run, InstantSource.system()),
                                newWindows::add))));
        scene = new Scene(window, width, height);
        bridge = new FxBridge(store, ticker);
        bridge.addView(window::accept);
        window.refreshWith(ticker);
        // Tests change the window without input events, which would otherwise raise the rate of ticks.
        ticker.onTick(_ -> Ticker.keepSmooth(window));
        stage.setScene(scene);
        stage.show();
        window.shownIn(stage);
    }

    /**
     * Returns the ids of all views, both in the navigation bar and in the server menu. Do not call it on the JavaFX
     * thread.
     */
    public List<String> viewIds() {
        Stream<String> onRail = UiRobot.onFx(() -> window.lookupAll(".rail .toggle-button")).stream()
                .map(button -> button.getId().substring("rail-".length()));
        return Stream.concat(onRail, Stream.concat(Stream.of("audit"), Views.IN_SERVER_MENU.stream()))
                .toList();
    }

    /** Opens a view and waits until it is laid out. Do not call it on the JavaFX thread. */
    public void open(String viewId) {
        UiRobot.onFx(() -> {
            window.open(viewId);
            return null;
        });
        UiRobot.settle();
    }

    public void connect() {
        connectAtKeys(TARGET);
    }

    /** Connects, and waits until the window shows the Keys view. Do not call it on the JavaFX thread. */
    public void connectAndAwaitKeys() {
        connect();
        await().until(() ->
                !network.subscriptions.isEmpty() && UiRobot.onFx(() -> window.lookup("#key-filter") != null));
    }

    public void connect(Safeguards safeguards) {
        connectAtKeys(TARGET.with(safeguards));
    }

    /** Connects to a real, running server. */
    public void connect(Target real) {
        network.real = new TcpNetwork(Optional.empty());
        runner.run(new Intent.Connect(real));
    }

    public void connectCluster() {
        network.welcomes = node -> ClusterObservations.welcome(ClusterObservations.slotOf(node));
        connectAtKeys(ClusterObservations.cluster());
    }

    /** Opens the Keys view, where most tests start, and connects. */
    public void connectAtKeys(Target target) {
        FxBridge.later(() -> {
            window.open("keys");
            // Otherwise the table would join the scene only in the next pulse, after a test has looked for it.
            window.applyCss();
            window.layout();
        });

        runner.run(new Intent.Connect(target));
    }

    /** Closes all windows and dialogs, and stops the services. Do not call it on the JavaFX thread. */
    public void close() throws Exception {
        WaitForAsyncUtils.asyncFx(() -> {
                    ticker.stop();
                    window.closeDialogs();
                    List.copyOf(Window.getWindows()).forEach(Window::hide);
                })
                .get();

        bridge.close();
        runner.close();
        recorder.close();
        backfill.close();
        insights.close();
        archive.close();
        alarms.close();
        store.close();
        worker.shutdownNow();
        // The worker must have finished writing before the test's directory is deleted.
        assertThat(worker.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        keeper.close();
    }

    /**
     * A replacement for the embedded demo server. It starts no server, and at once returns the address that the fake
     * network serves.
     */
    public static final class StubSandbox implements Sandbox {
        @Override
        public Start start(boolean withLoad) {
            return new Start.Running(TARGET);
        }

        @Override
        public Start startCluster(int nodes) {
            return new Start.Running(ClusterObservations.cluster());
        }

        @Override
        public void close() {}
    }
}
