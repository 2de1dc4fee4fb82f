package io.ticketing.app.bench;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.console.ConsoleLauncher;
import io.ticketing.app.console.ConsoleSecrets;
import io.ticketing.app.fx.FxBridge;
import io.ticketing.app.state.Tokens;
import io.ticketing.app.ui.shell.ConsoleWindow;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import javafx.event.ActionEvent;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.stage.Window;

/**
 * How busy the console is with a {@link CrowdedServer}, in each of its views: the whole program, connected as a person would
 * connect it. The server is a process of its own, so the heap is the console's. Not a test: run {@code ./bench console}.
 */
final class ConsoleBenchmark {

    private static final double MEGABYTE = 1 << 20;

    private final ScreenThread screen = new ScreenThread();
    private final long endNanos;
    private final Duration each;

    private ConsoleBenchmark(double minutes, double secondsEach) {
        this.each = Duration.ofMillis(Math.round(secondsEach * 1_000));
        this.endNanos = System.nanoTime() + Math.round(minutes * 60e9);
    }

    public static void main(String[] arguments) throws Exception {
        double minutes = option(List.of(arguments), "--minutes", 0);
        double secondsEach = option(List.of(arguments), "--seconds", 8);
        Process server = start();
        String[] ready = awaitReady(server);
        Path settings = Files.createTempDirectory("ticketing-bench-").resolve("console.json");
        Thread.ofPlatform().daemon().start(() -> new ConsoleBenchmark(minutes, secondsEach).measure());
        ConsoleLauncher.launch(
                List.of("--client=" + ready[1], "--observer=" + ready[2], "--settings=" + settings),
                new ConsoleSecrets(Tokens.NONE, Optional.empty()));
    }

    private static double option(List<String> arguments, String name, double usual) {
        int at = arguments.indexOf(name);
        return at < 0 ? usual : Double.parseDouble(arguments.get(at + 1));
    }

    private static Process start() throws IOException {
        return new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CrowdedServer.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String[] awaitReady(Process server) throws IOException {
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(server.getInputStream(), StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith("ready ")) {
                return line.split(" ");
            }
        }
        throw new IllegalStateException("The server did not start.");
    }

    private void measure() {
        try {
            ConsoleWindow window = awaitKeys();
            onFx(() -> {
                screen.start();
                window.keys().selectedKeyProperty().set(CrowdedServer.CROWDED);
                return null;
            });
            Thread.sleep(each.multipliedBy(4));
            System.out.println(
                    "view           busy  frames/s  cpu a frame  longest cpu    longest  heap after GC  said of what is left out");
            do {
                round(window);
            } while (System.nanoTime() - endNanos < 0);
            Runtime.getRuntime().halt(0);
        } catch (Exception | AssertionError failed) {
            failed.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private static ConsoleWindow awaitKeys() throws Exception {
        while (true) {
            Thread.sleep(500);
            Optional<ConsoleWindow> window =
                    Window.getWindows().isEmpty() ? Optional.empty() : onFx(ConsoleBenchmark::window);
            if (window.isPresent() && onFx(() -> keysShown(window.get())) >= CrowdedServer.KEYS * 9 / 10) {
                return window.get();
            }
        }
    }

    private static int keysShown(ConsoleWindow window) {
        window.open("keys");
        return window.keys().shown().size();
    }

    private static Optional<ConsoleWindow> window() {
        return Window.getWindows().stream()
                .map(window -> window.getScene().getRoot())
                .filter(ConsoleWindow.class::isInstance)
                .map(ConsoleWindow.class::cast)
                .findFirst();
    }

    private void round(ConsoleWindow window) throws Exception {
        for (Node way : onFx(() -> window.lookupAll(".rail .toggle-button"))) {
            measure(way.getId().substring("rail-".length()), window, () -> {
                ((ToggleButton) way).fire();
                window.applyCss();
                askForTheCrowdedKey(window);
                press("#heat-hour");
            });
        }
        measure("wall", window, () -> {
            window.open("overview");
            press("#overview-wall");
        });
        FxBridge.later(() -> press("#wall-close"));
    }

    /** The button of this id, in whichever window shows one. */
    private static void press(String id) {
        for (Window window : List.copyOf(Window.getWindows())) {
            if (window.getScene().lookup(id) instanceof ButtonBase button) {
                button.fire();
            }
        }
    }

    private void measure(String view, ConsoleWindow window, Runnable open) throws Exception {
        onFx(Executors.callable(open));
        Thread.sleep(each.dividedBy(3));
        onFx(Executors.callable(screen::reset));
        Thread.sleep(each);
        report(view, onFx(screen::measured), onFx(() -> leftOut(window)));
    }

    private static void askForTheCrowdedKey(ConsoleWindow window) {
        if (window.lookup("#timeline-subject") instanceof TextField subject) {
            subject.setText(CrowdedServer.CROWDED.text());
            subject.fireEvent(new ActionEvent());
        }
    }

    private static void report(String view, ScreenThread.Measured measured, String leftOut) {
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
                leftOut);
    }

    /** As an operator reads it. */
    private static String leftOut(ConsoleWindow window) {
        String warnings = window.lookupAll(".warning-text").stream()
                .filter(Label.class::isInstance)
                .map(node -> ((Labeled) node).getText())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        long gaps = window.lookupAll(".events-table").stream()
                .flatMap(table -> ((TableView<?>) table).getItems().stream())
                .mapToLong(line -> line instanceof EventLine.Gap gap ? gap.missed() : 0)
                .sum();
        return gaps == 0 ? warnings : gaps + " events not in the list; " + warnings;
    }

    private static <T> T onFx(Callable<T> task) throws Exception {
        CompletableFuture<T> done = new CompletableFuture<>();
        FxBridge.later(() -> {
            try {
                done.complete(task.call());
            } catch (Exception | AssertionError failed) {
                done.completeExceptionally(failed);
            }
        });
        return done.get();
    }
}
