package io.ticketing.benchmarks.console;

import io.ticketing.app.operations.recording.archive.DiskArchive;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.drills.run.DrillRunner;
import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.operations.analysis.InsightFeed;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.settings.keyring.TokenStore;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.recording.BackgroundRecorder;
import io.ticketing.app.operations.recording.replay.Replay;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus;
import io.ticketing.app.operations.analysis.serverstatus.StatusBoard;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.analysis.alarms.AlarmFeed;
import io.ticketing.app.console.pages.connect.ConnectViewModel;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.recordings.RecordingsViewModel;
import io.ticketing.app.console.shell.ConsoleServices;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.shell.WindowMode;
import io.ticketing.app.console.pages.start.StartServices;
import io.ticketing.file.UserFolders;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javafx.animation.AnimationTimer;
import javafx.application.Application;
import javafx.scene.Scene;
import javafx.stage.Stage;
import org.HdrHistogram.Histogram;

/**
 * Measures how busy the JavaFX thread is with a table of 100,000 keys, of which 10,000 change each second in the sorted
 * column. It also measures the time from a change to the end of the next JavaFX pulse. No server is involved. Run it
 * with {@code ./bench fx}.
 */
public final class FxBenchmark extends Application {
    private static final int KEYS = 100_000;
    private static final int CHANGES_PER_SECOND = 10_000;
    private static final int BATCH_MILLIS = 40;
    private static final int WARM_UP_SECONDS = 10;
    private static final int MEASURED_SECONDS = 20;
    private static final Target TARGET = Target.at(new HostPort("127.0.0.1", 5225));

    private final Store store = new Store(System::nanoTime);
    private final Random random = new Random(1);
    private final AtomicLong token = new AtomicLong(KEYS);
    private final AtomicLong oldestUnshownNanos = new AtomicLong();
    private final Histogram changeToPulse = new Histogram(60_000_000_000L, 3);
    private final ScheduledExecutorService feeder = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("bench-feeder").factory());
    private final List<Key> keys = new ArrayList<>();
    private long frames;

    @Override
    public void start(Stage stage) throws Exception {
        for (int i = 0; i < KEYS; i++) {
            keys.add(Key.of("bench:" + i));
        }
        SettingsFile file = new SettingsFile(Files.createTempDirectory("bench").resolve("settings.json"));
        SettingsStore settings = new SettingsStore(file, Settings.DEFAULT, System.err::println);
        var worker = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("console-worker").factory());
        ConnectViewModel servers = new ConnectViewModel(
                settings,
                TokenStore.beside(file),
                Tokens.NONE,
                FxBenchmark::ignore,
                (_, _) -> CompletableFuture.completedFuture(null),
                worker,
                FxBridge::later,
                InstantSource.system());
        ConsoleWindow window = new ConsoleWindow(new ConsoleServices(
                settings,
                servers,
                new ServerNames(ReverseDnsCache.ofSystem()),
                UserFolders.ofThisProcess().forSaving(),
                FxBenchmark::ignore,
                WindowClocks.live(System::nanoTime),
                worker,
                FxBridge::later,
                random::nextLong,
                new DrillViewModel(
                        new DrillRunner(new LocalLab(new DrillResults())), Optional.empty(), worker, FxBridge::later),
                new InsightFeed(store, System::nanoTime),
                new AlarmFeed(store, System::nanoTime, InstantSource.system()),
                new AuditFile(Path.of("target", "audit.jsonl")),
                new DiskArchive(
                        store,
                        Path.of("target", "events"),
                        System::nanoTime,
                        InstantSource.system(),
                        System.err::println),
                new WindowMode.LiveMode(
                        new RecordingsViewModel(
                                new BackgroundRecorder(System::nanoTime, InstantSource.system()),
                                System::nanoTime,
                                Replay::close,
                                worker,
                                FxBridge::later),
                        Optional.empty(),
                        new StartServices(
                                new StatusBoard(
                                        _ -> new ServerStatus.NotChecked(ServerStatus.Obstacle.TOKEN),
                                        worker,
                                        InstantSource.system()),
                                _ -> {}))));
        Scene scene = new Scene(window, 1280, 800);
        Ticker ticker = new Ticker(System::nanoTime);
        FxBridge bridge = new FxBridge(store, ticker);
        bridge.addView(window::accept);
        window.refreshWith(ticker);
        scene.addPostLayoutPulseListener(this::pulseDone);
        new AnimationTimer() {
            @Override
            public void handle(long now) {
                frames++;
            }
        }.start();
        stage.setScene(scene);
        stage.show();
        window.open("keys");
        window.keys().sortBy("REMAINING", true);
        begin();
    }

    private static void ignore(Intent intent) {}

    private void begin() {
        store.dispatch(new Action.TargetChosen(TARGET, false));
        List<ReportedKey> all = keys.stream().map(key -> held(key, 30)).toList();
        observe(new Signal.Snapshot(all, KEYS, System.nanoTime()));
        var _ = feeder.scheduleAtFixedRate(this::change, 1_000, BATCH_MILLIS, TimeUnit.MILLISECONDS);
        Thread.ofPlatform().daemon().name("bench-measure").start(this::measure);
    }

    private void observe(Signal signal) {
        store.dispatch(new Action.Observed(TARGET, signal));
    }

    private void change() {
        int count = CHANGES_PER_SECOND * BATCH_MILLIS / 1_000;
        List<ReportedKey> changed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            changed.add(held(keys.get(random.nextInt(KEYS)), 5 + random.nextInt(55)));
        }
        oldestUnshownNanos.compareAndSet(0, System.nanoTime());
        observe(new Signal.Delta(changed, List.of(), KEYS, token.get(), System.nanoTime()));
    }

    private ReportedKey held(Key key, int leaseSeconds) {
        long now = System.nanoTime();
        long number = token.incrementAndGet();
        ObservedHolder holder = new ObservedHolder(
                number,
                number,
                1,
                "10.0.0.1:5000",
                leaseSeconds * 1_000L,
                now + leaseSeconds * 1_000_000_000L,
                now,
                WireVersion.V0_3);
        return new ReportedKey(key, ObservedKey.Holding.HELD, holder, 0, 0, now, MatrixRow.A1, List.of(), List.of());
    }

    /**
     * Records the age of the oldest change since the last pulse. A change that arrived during this pulse may be shown
     * only by the next one.
     */
    private void pulseDone() {
        long since = oldestUnshownNanos.getAndSet(0);
        if (since != 0) {
            changeToPulse.recordValue(System.nanoTime() - since);
        }
    }

    private void measure() {
        try {
            Thread.sleep(WARM_UP_SECONDS * 1_000L);
            changeToPulse.reset();
            long framesBefore = frames;
            long cpuBefore = FxThreadMeter.cpuNanos();
            long wallBefore = System.nanoTime();
            Thread.sleep(MEASURED_SECONDS * 1_000L);
            long wall = System.nanoTime() - wallBefore;
            double busy = 100.0 * (FxThreadMeter.cpuNanos() - cpuBefore) / wall;
            double rate = (frames - framesBefore) / (wall / 1e9);
            System.out.printf("keys %,d, changes/s %,d, sorted by lease left%n", KEYS, CHANGES_PER_SECOND);
            System.out.printf("JavaFX thread busy %.1f %%, %.0f frames/s%n", busy, rate);
            System.out.printf(
                    "change to pulse p50 %.1f ms, p99 %.1f ms, max %.1f ms (a server adds up to 40 ms of batching)%n",
                    changeToPulse.getValueAtPercentile(50) / 1e6,
                    changeToPulse.getValueAtPercentile(99) / 1e6,
                    changeToPulse.getMaxValue() / 1e6);
            System.out.flush();
            Runtime.getRuntime().halt(0);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The main class. The JVM refuses to launch a subclass of {@link Application} directly when JavaFX is on the class
     * path.
     */
    static final class Start {
        public static void main(String[] arguments) {
            Application.launch(FxBenchmark.class, arguments);
        }
    }
}
