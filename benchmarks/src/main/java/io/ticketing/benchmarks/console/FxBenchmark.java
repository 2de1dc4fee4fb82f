package io.ticketing.benchmarks.console;

import io.ticketing.app.console.ConsoleEnvironment;
import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.console.LiveConsole;
import io.ticketing.app.console.SharedServices;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.drills.demo.DemoSandbox;
import io.ticketing.app.drills.demo.Story;
import io.ticketing.app.drills.run.DrillRunner;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.desktop.DesktopNotifier;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.support.doctor.PortPairing;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javafx.animation.AnimationTimer;
import javafx.application.Application;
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

    private final ScriptedNetwork network = new ScriptedNetwork();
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
        LiveConsole console = newConsole(Files.createTempDirectory("bench"));
        console.setUp(stage, _ -> {});
        stage.getScene().addPostLayoutPulseListener(this::pulseDone);
        new AnimationTimer() {
            @Override
            public void handle(long now) {
                frames++;
            }
        }.start();
        console.show();
        console.run(new Intent.Connect(TARGET));
        ConsoleWindow window = console.parts().window();
        window.open("keys");
        window.keys().sortBy("REMAINING", true);
        begin();
    }

    private LiveConsole newConsole(Path folder) {
        SettingsFile file = new SettingsFile(folder.resolve("settings.json"));
        SettingsStore settings = new SettingsStore(file, Settings.DEFAULT, System.err::println);
        DemoSandbox sandbox = new DemoSandbox(Story.EVERYDAY, 0, _ -> {});
        ConsoleEnvironment environment = new ConsoleEnvironment(
                _ -> network,
                (_, _) -> PortPairing.Verdict.SAME,
                Duration.ofSeconds(5),
                ReverseDnsCache::ofSystem,
                sandbox,
                new DrillRunner(sandbox.lab()),
                DesktopNotifier.NONE,
                folder.resolve("events"),
                folder,
                random::nextLong);
        return new LiveConsole(SharedServices.of(file, settings, ConsoleSecrets.NONE), environment, false);
    }

    private void begin() {

        List<ReportedKey> all = keys.stream().map(key -> held(key, 30)).toList();
        network.send(new Signal.Snapshot(all, KEYS, System.nanoTime()));
        var _ = feeder.scheduleAtFixedRate(this::change, 1_000, BATCH_MILLIS, TimeUnit.MILLISECONDS);
        Thread.ofPlatform().daemon().name("bench-measure").start(this::measure);
    }

    private void change() {
        int count = CHANGES_PER_SECOND * BATCH_MILLIS / 1_000;
        List<ReportedKey> changed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            changed.add(held(keys.get(random.nextInt(KEYS)), 5 + random.nextInt(55)));
        }
        oldestUnshownNanos.compareAndSet(0, System.nanoTime());
        network.send(new Signal.Delta(changed, List.of(), KEYS, token.get(), System.nanoTime()));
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
