package io.ticketing.benchmarks.console;

import static io.ticketing.benchmarks.console.ConsoleHarness.await;
import static io.ticketing.benchmarks.console.ConsoleHarness.onFx;
import static io.ticketing.benchmarks.console.ConsoleHarness.option;
import static io.ticketing.benchmarks.console.ConsoleHarness.press;

import io.ticketing.app.console.fx.FxBridge;
import io.ticketing.app.console.shell.ConsoleWindow;
import io.ticketing.app.console.views.events.EventRow;
import io.ticketing.app.operations.columns.events.EventLine;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;

/**
 * Measures how busy the console is in each view while it observes a server with many keys and events
 * ({@link CrowdedServer}), and whether the console's automatic detection of lock problems keeps up with the events. It
 * runs the whole console and connects through the form, as a user does. Run it with {@code ./bench console}.
 */
final class ConsoleBenchmark {

    private static final double MEGABYTE = 1 << 20;
    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:[0-9]+");

    private final FxThreadMeter meter = new FxThreadMeter();
    private final long endNanos;
    private final Duration timePerView;

    private ConsoleBenchmark(double minutes, double secondsEach) {
        this.timePerView = Duration.ofMillis(Math.round(secondsEach * 1_000));
        this.endNanos = System.nanoTime() + Math.round(minutes * 60e9);
    }

    public static void main(String[] arguments) throws Exception {
        double minutes = option(List.of(arguments), "--minutes", 0);
        double secondsEach = option(List.of(arguments), "--seconds", 8);
        ConsoleHarness.launch(100_000, 10_000, console -> new ConsoleBenchmark(minutes, secondsEach).measure(console));
    }

    private void measure(ConsoleHarness console) throws Exception {
        console.fillForm();
        console.connect();
        ConsoleWindow window = console.window();
        onFx(() -> {
            meter.start();
            window.keys().selectedKeyProperty().set(CrowdedServer.CONTENDED_KEY);
            return null;
        });
        Thread.sleep(timePerView.multipliedBy(4));
        System.out.println(
                "view           busy  frames/s  cpu a frame  longest cpu    longest  heap after GC  warnings about missed events");
        DiagnosisMeter pace = new DiagnosisMeter(window.insights());
        do {
            round(window);
            System.out.println(pace.report());
        } while (System.nanoTime() - endNanos < 0);
    }

    private void round(ConsoleWindow window) throws Exception {
        for (Node button : onFx(() -> window.lookupAll(".rail .toggle-button"))) {
            measure(button.getId().substring("rail-".length()), window, () -> {
                ((ToggleButton) button).fire();
                window.applyCss();
                showContendedKey(window);
                press("#contention-hour");
            });
        }
        measure("wall", window, () -> {
            window.open("overview");
            press("#overview-wall");
        });
        FxBridge.later(() -> press("#wall-close"));
        measureClass(window);
    }

    private void measureClass(ConsoleWindow window) throws Exception {
        for (String button : List.of("#rail-learn", "#learn-class", "#class-start")) {
            onFx(Executors.callable(() -> {
                press(button);
                window.applyCss();
            }));
        }
        Matcher address = ADDRESS.matcher("");
        await(() -> address.reset(onFx(() -> ((Labeled) window.lookup("#class-status")).getText()))
                .find());
        try (SimulatedClass _ = new SimulatedClass(address.group())) {
            await(() -> onFx(() ->
                            String.valueOf(window.lookup("#class-picture").getAccessibleText()))
                    .endsWith("29 waiting"));
            measure("class of 30", window, () -> {});
        }
        FxBridge.later(() -> press("#class-stop"));
    }

    private void measure(String view, ConsoleWindow window, Runnable open) throws Exception {
        onFx(Executors.callable(open));
        Thread.sleep(timePerView.dividedBy(3));
        onFx(Executors.callable(meter::reset));
        Thread.sleep(timePerView);
        report(view, onFx(meter::statistics), onFx(() -> missedEventWarnings(window)));
    }

    private static void showContendedKey(ConsoleWindow window) {
        if (window.lookup("#timeline-subject") instanceof TextField subject) {
            subject.setText(CrowdedServer.CONTENDED_KEY.text());
            subject.fireEvent(new ActionEvent());
        }
    }

    private static void report(String view, FxThreadMeter.Statistics measured, String missedEventWarnings) {
        System.gc();
        System.out.printf(
                "%-12s %4.1f %%  %8.0f  %8.1f ms  %8.0f ms  %6.0f ms  %10.0f MB  %s%n",
                view,
                measured.busyPercent(),
                measured.framesPerSecond(),
                measured.frameCpuMillis(),
                measured.longestCpuMillis(),
                measured.longestMillis(),
                ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE,
                missedEventWarnings);
    }

    /** Returns the warnings about missed events that the window currently shows. */
    private static String missedEventWarnings(ConsoleWindow window) {
        String warnings = window.lookupAll(".warning-text").stream()
                .filter(Label.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        long gaps = window.lookupAll(".events-table").stream()
                .flatMap(table -> ((TableView<?>) table).getItems().stream())
                .mapToLong(item ->
                        item instanceof EventRow row && row.line() instanceof EventLine.Gap gap ? gap.missed() : 0)
                .sum();
        return gaps == 0 ? warnings : gaps + " events not in the list; " + warnings;
    }
}
