package io.ticketing.app.console;

import io.ticketing.app.archive.DiskArchive;
import io.ticketing.app.audit.AuditFile;
import io.ticketing.app.audit.AuditTrail;
import io.ticketing.app.demo.DemoSandbox;
import io.ticketing.app.demo.Story;
import io.ticketing.app.desktop.NotifySend;
import io.ticketing.app.doctor.PortGuard;
import io.ticketing.app.doctor.PortPairing;
import io.ticketing.app.drill.DrillResults;
import io.ticketing.app.drill.DrillRunner;
import io.ticketing.app.drill.Drills;
import io.ticketing.app.fx.FxBridge;
import io.ticketing.app.fx.Ticker;
import io.ticketing.app.history.Backfill;
import io.ticketing.app.insight.InsightFeed;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.intent.IntentRunner;
import io.ticketing.app.intent.RequestGuard;
import io.ticketing.app.intent.TappedNetwork;
import io.ticketing.app.intent.TcpNetwork;
import io.ticketing.app.keyring.TokenStore;
import io.ticketing.app.names.ReverseDnsCache;
import io.ticketing.app.names.ServerNames;
import io.ticketing.app.recording.BackgroundRecorder;
import io.ticketing.app.settings.ProfileLink;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.settings.SettingsStore;
import io.ticketing.app.state.SerialExecutor;
import io.ticketing.app.state.Store;
import io.ticketing.app.threshold.AlarmFeed;
import io.ticketing.app.tunnel.TunnelPrompts;
import io.ticketing.app.ui.connect.ConnectViewModel;
import io.ticketing.app.ui.connect.TunnelDialogs;
import io.ticketing.app.ui.drill.DrillViewModel;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.ui.kit.WindowClocks;
import io.ticketing.app.ui.recordings.HistoryViewModel;
import io.ticketing.app.ui.recordings.RecordingsViewModel;
import io.ticketing.app.ui.shell.ConsoleServices;
import io.ticketing.app.ui.shell.ConsoleWindow;
import io.ticketing.app.ui.shell.WindowMode;
import io.ticketing.app.words.Texts;
import io.ticketing.client.OwnerSource;
import io.ticketing.file.UserFolders;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javafx.application.Application;
import javafx.stage.Stage;
import javafx.stage.WindowEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JavaFX application of the desktop console. It accepts these named parameters:
 *
 * <ul>
 * <li>{@code --client=HOST:PORT,...} and {@code --observer=HOST:PORT,...} connect to a server at startup.
 * <li>{@code --profile=NAME} opens a saved server.
 * <li>{@code --link=LINK} opens a {@code ticketing://} URL; see {@link ProfileLink}.
 * <li>{@code --recording=FILE} opens a recording.
 * <li>{@code --sandbox=load} or {@code --sandbox=quiet} starts the embedded server, with or without simulated clients.
 * The server uses {@code --port=PORT} if that port is free, and {@code --story=STORY} selects what those clients do.
 * <li>{@code --settings=FILE} selects another settings file.
 * <li>{@code --read-only=true} makes the console read-only.
 * <li>{@code --seconds=COUNT} closes the window after that time.
 * </ul>
 */
public final class ConsoleApp extends Application {
    private static final Logger LOG = LoggerFactory.getLogger(ConsoleApp.class);

    private final LongSupplier nanoTime = System::nanoTime;
    private final ExecutorService worker = new SerialExecutor("console-worker");
    /**
     * Reads the results of drills (failover tests) and compares recordings. That can take minutes, so it must not share
     * the thread that sorts tables.
     */
    private final ExecutorService reader = new SerialExecutor("console-reader");
    /** Runs tasks that may block on user input or on the keyring. */
    private final ExecutorService slowWork = new SerialExecutor("console-slow-work");

    private final Store store = new Store(nanoTime);
    private final ConsoleSecrets secrets = ConsoleLauncher.secrets();
    private final InsightFeed insights = new InsightFeed(store, nanoTime);
    private final DiskArchive archive = new DiskArchive(
            store,
            UserFolders.ofThisProcess().state().orElseThrow().resolve("events"),
            nanoTime,
            InstantSource.system(),
            problem -> FxBridge.later(() -> showProblem(problem)));
    private final AlarmFeed alarms = new AlarmFeed(store, nanoTime, InstantSource.system());
    private final Backfill backfill = new Backfill(store, insights, alarms, this::showProblemLater);
    private final BackgroundRecorder recorder = new BackgroundRecorder(nanoTime, InstantSource.system());
    private final OwnerSource owners = new OwnerSource(new SecureRandom());
    private final TunnelPrompts tunnelPrompts = new TunnelDialogs(() -> this.mainStage, FxBridge::later);
    private @Nullable Stage mainStage;
    private @Nullable IntentRunner runner;
    private @Nullable Drills drills;
    private @Nullable AuditFile audit;
    private @Nullable SettingsStore settings;
    private @Nullable ConnectViewModel servers;
    private @Nullable FxBridge bridge;
    private @Nullable ConsoleWindow shown;
    private Optional<Problem> settingsProblem = Optional.empty();

    @Override
    public void init() {
        LOG.info("Starting the console on Java {}, {}.", Runtime.version(), System.getProperty("os.name"));
        store.listen(new ConnectionLogger());
        store.listen(new PortGuard(
                store,
                (target, endpoint) -> PortPairing.of(target, secrets.identity()).check(endpoint),
                Thread.ofPlatform().name("console-ports").daemon()::start,
                this::showProblemLater));
        SettingsFile file = Optional.ofNullable(named().get("settings"))
                .map(Path::of)
                .map(SettingsFile::new)
                .or(SettingsFile::ofCurrentUser)
                .orElseThrow();
        SettingsFile.Loaded loaded = file.load();
        if (loaded instanceof SettingsFile.Loaded.Unreadable unreadable) {
            settingsProblem = Optional.of(unreadable.problem());
        }
        SettingsStore saved = new SettingsStore(file, loaded.settings(), this::showProblemLater);
        settings = saved;
        RequestGuard guard = new RequestGuard(
                named().containsKey("read-only"),
                (server, nodes) -> saved.current().profiles().safeguardsOf(server, nodes));
        servers = new ConnectViewModel(
                settings,
                TokenStore.beside(file),
                secrets.tokens(),
                this::run,
                new ConnectionDoctor(guard, secrets.identity(), ConnectionDoctor.DEFAULT_TIMEOUT, tunnelPrompts),
                slowWork,
                FxBridge::later,
                InstantSource.system());
        audit = new AuditFile(file.auditPath());
        Story story = Story.valueOf(named().getOrDefault("story", Story.EVERYDAY.name()));
        DemoSandbox sandbox = Optional.ofNullable(named().get("port"))
                .map(port -> new DemoSandbox(story, Integer.parseInt(port), System.err::println))
                .orElseGet(() -> new DemoSandbox(story, 0, _ -> {}));
        if ("load".equals(named().get("sandbox"))) {
            Thread.ofVirtual().name("demo-history").start(sandbox::prepare);
        }
        drills = new DrillRunner(sandbox.lab());
        DrillResults results = drills.results();
        reader.execute(() -> results.keepBeside(file.path()));
        runner = new IntentRunner(
                store,
                new TappedNetwork(new TcpNetwork(secrets.identity(), tunnelPrompts), recorder.tap()),
                sandbox,
                nanoTime,
                AuditTrail.ofThisProcess(audit, this::showProblemLater),
                guard);
    }

    private void showProblemLater(Problem problem) {
        FxBridge.later(() -> showProblem(problem));
    }

    private void run(Intent intent) {
        Objects.requireNonNull(runner).run(intent);
    }

    private Map<String, String> named() {
        return getParameters().getNamed();
    }

    @Override
    public void start(Stage stage) {
        mainStage = stage;
        SettingsStore kept = Objects.requireNonNull(settings);
        Languages.choose(kept.current().comfort().language());
        ReplayWindowFactory replays = new ReplayWindowFactory(
                kept,
                worker,
                reader,
                nanoTime,
                Objects.requireNonNull(drills),
                Objects.requireNonNull(audit),
                archive,
                Objects.requireNonNull(servers));
        HistoryViewModel history = new HistoryDisplay(stage, replays).model();
        RecordingsViewModel recordings = new RecordingsViewModel(
                recorder, nanoTime, replays::open, ConsoleApp::openInBackground, FxBridge::later);
        ConsoleWindow window = new ConsoleWindow(new ConsoleServices(
                kept,
                Objects.requireNonNull(servers),
                new ServerNames(ReverseDnsCache.ofSystem()),
                UserFolders.ofThisProcess().forSaving(),
                this::run,
                WindowClocks.live(nanoTime),
                worker,
                FxBridge::later,
                owners::next,
                new DrillViewModel(drills, secrets.identity(), worker, FxBridge::later),
                insights,
                alarms,
                Objects.requireNonNull(audit),
                archive,
                new WindowMode.LiveMode(recordings, Optional.of(history))));
        Ticker ticker = new Ticker(nanoTime);
        bridge = new FxBridge(store, ticker);
        bridge.addView(window::accept);
        ConsoleStage.setUp(stage, "Ticketing Console", window, ticker);
        window.restoreBounds(stage);
        stage.addEventHandler(WindowEvent.WINDOW_HIDING, _ -> window.saveLayout());
        stage.setOnHidden(_ -> ConsoleStage.closeOthers(stage));
        shown = window;
        kept.follow(FxBridge::later, Objects.requireNonNull(servers)::refresh);
        Thread.setDefaultUncaughtExceptionHandler(new UncaughtErrorHandler(
                nanoTime, (line, details) -> FxBridge.later(() -> window.showError(line, details))));
        if (named().containsKey("recording")) {
            openRecording(Path.of(named().get("recording")), recordings, stage);
        } else {
            show(stage);
            connectAsAsked(history);
        }
    }

    /** Opens a recording on its own thread, so that it does not wait for other recordings to be opened or compared. */
    private static void openInBackground(Runnable opening) {
        Thread.ofVirtual().name("console-opening").start(opening);
    }

    private void show(Stage stage) {
        stage.show();
        ConsoleWindow window = Objects.requireNonNull(shown);
        window.shownIn(stage);
        window.enableDesktopNotices(new NotifySend(FxBridge::later));
        settingsProblem.ifPresent(this::showProblem);
        scheduleClose(stage);
    }

    /**
     * Opens a recording without showing the main window. If the recording cannot be opened, the main window appears
     * with the Recordings view, which shows the error.
     */
    private void openRecording(Path file, RecordingsViewModel recordings, Stage stage) {
        recordings.openingProperty().subscribe(outcome -> {
            if (outcome.isProblem() && !stage.isShowing()) {
                show(stage);
                Objects.requireNonNull(shown).open("recordings");
            }
        });
        recordings.open(file);
    }

    private void scheduleClose(Stage stage) {
        String seconds = named().get("seconds");
        if (seconds != null) {
            long millis = Math.round(1_000 * Double.parseDouble(seconds));
            CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, FxBridge::later)
                    .execute(stage::close);
        }
    }

    private void showProblem(Problem problem) {
        LOG.warn("{}", problem);
        if (shown != null) {
            shown.showNotice(Texts.localized(problem));
        }
    }

    private void connectAsAsked(HistoryViewModel history) {
        new StartupConnector(
                        Objects.requireNonNull(settings).current().profiles(),
                        Objects.requireNonNull(servers),
                        this::run,
                        secrets.tokens(),
                        this::showProblem,
                        history::follow)
                .connect(named());
    }

    @Override
    public void stop() {
        if (bridge != null) {
            bridge.close();
        }
        if (drills != null) {
            drills.close();
        }
        if (runner != null) {
            runner.close();
        }
        recorder.close();
        backfill.close();
        insights.close();
        archive.close();
        alarms.close();
        store.close();
        worker.shutdown();
        slowWork.shutdownNow();
        reader.shutdownNow();
        if (settings != null) {
            settings.close();
        }
    }
}
