package io.ticketing.benchmarks.console;

import static io.ticketing.benchmarks.console.ConsoleHarness.await;
import static io.ticketing.benchmarks.console.ConsoleHarness.onFx;
import static io.ticketing.benchmarks.console.ConsoleHarness.option;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.benchmarks.ProcessMemory;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;

/**
 * Measures how soon the console shows a large table, how much memory it needs, and how fast it then sorts and filters.
 * Run it with {@code ./bench watching}.
 */
final class WatchingBenchmark {
    private static final long SETTLE_MILLIS = 1_000;

    private final FxThreadMeter meter = new FxThreadMeter();
    private final ConsoleHarness console;
    private final KeysViewModel keys;

    private WatchingBenchmark(ConsoleHarness console) {
        this.console = console;
        this.keys = console.window().keys();
    }

    public static void main(String[] arguments) throws Exception {
        List<String> options = List.of(arguments);
        ConsoleHarness.launch(
                (int) option(options, "--keys", 1_000_000), (int) option(options, "--events", 800), console -> {
                    new WatchingBenchmark(console)
                            .measure(
                                    Math.round(1_000 * option(options, "--after", 4)),
                                    Math.round(1_000 * option(options, "--seconds", 8)));
                });
    }

    private void measure(long afterMillis, long watchMillis) throws Exception {
        Thread.sleep(afterMillis);
        FxBridge.later(meter::start);
        System.out.println("step            took    busy  longest cpu    longest  peak resident");
        // The first opening of a view takes the same time for any table, so it is a step of its own.
        step("open Keys", _ -> {
            FxBridge.later(() -> console.window().open("keys"));
            Thread.sleep(SETTLE_MILLIS);
        });
        console.fillForm();
        Thread.sleep(SETTLE_MILLIS);
        Future<?> reading = Executors.newVirtualThreadPerTaskExecutor().submit(() -> {
            await(WatchingBenchmark::isReadingHistory);
            return null;
        });
        step("first rows", ConsoleHarness::connectUntilFirstRows);
        step("whole table", ConsoleHarness::awaitWholeTable);
        step("history", _ -> {
            reading.get();
            await(() -> !isReadingHistory());
        });
        step("watch", _ -> {
            FxBridge.later(
                    () -> keys.reveal(keys.shown().get(keys.shown().size() / 2).key()));
            Thread.sleep(watchMillis);
        });
        step("sort", _ -> {
            FxBridge.later(() -> keys.sortBy("KEY", true));
            await(() -> onFx(() -> keys.shown().getLast().key().equals(CrowdedServer.CONTENDED_KEY)));
        });
        step("filter", _ -> {
            FxBridge.later(() -> ((TextField) console.window().lookup("#key-filter")).setText("crowded"));
            await(() -> onFx(() -> keys.shown().size() == 1));
        });
        System.out.printf(
                "%d keys, heap after GC %.0f MiB, alarms: %s%n",
                onFx(keys.totalProperty()::get), ResourceUsage.take(0).heapMb(), alarms());
    }

    private void step(String name, ConsoleHarness.Measurement work) throws Exception {
        onFx(Executors.callable(meter::reset));
        long startNanos = System.nanoTime();
        work.run(console);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        FxThreadMeter.Statistics measured = onFx(meter::statistics);
        System.out.printf(
                "%-12s %5.2f s  %4.0f %%  %8.0f ms  %6.0f ms  %13s%n",
                name,
                seconds,
                measured.busyPercent(),
                measured.longestCpuMillis(),
                measured.longestMillis(),
                ProcessMemory.of(ProcessHandle.current().pid(), "VmHWM"));
    }

    private static boolean isReadingHistory() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
                .anyMatch(thread -> thread != null && thread.getThreadName().equals("console-backfill"));
    }

    /**
     * Returns the thresholds of the active and past alarms. It waits for the first alarm, which the key with 200
     * waiters always raises.
     */
    private List<String> alarms() throws Exception {
        await(() -> !onFx(this::listedAlarms).isEmpty());
        return onFx(this::listedAlarms);
    }

    private List<String> listedAlarms() {
        console.window().open("alarms");
        return console.window().lookupAll("#alarms-table").stream()
                .flatMap(table -> ((TableView<?>) table).getItems().stream())
                .map(row -> ((Alarm) ((LiveRow<?>) row).value()).threshold().text())
                .toList();
    }
}
