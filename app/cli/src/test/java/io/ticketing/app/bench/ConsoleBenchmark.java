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
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import javafx.event.ActionEvent;
import javafx.scene.Node;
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
    private static final Duration WARM_UP = Duration.ofSeconds(30);
    private static final Duration SETTLE = Duration.ofSeconds(3);
    private static final Duration EACH = Duration.ofSeconds(8);
    private static final double MEGABYTE = 1 << 20;

    private final ScreenThread screen = new ScreenThread();
    private final long endNanos;

    private ConsoleBenchmark(double minutes) {
        this.endNanos = System.nanoTime() + Math.round(minutes * 60e9);
    }

    public static void main(String[] arguments) throws Exception {
        double minutes = minutes(List.of(arguments));
        Process server = start();
        String[] ready = awaitReady(server);
        Path settings = Files.createTempDirectory("ticketing-bench-").resolve("console.json");
        Thread.ofPlatform().daemon().start(() -> new ConsoleBenchmark(minutes).measure());
        ConsoleLauncher.launch(
                List.of("--client=" + ready[1], "--observer=" + ready[2], "--settings=" + settings),
                new ConsoleSecrets(Tokens.NONE, Optional.empty()));
    }

    private static double minutes(List<String> arguments) {
        int at = arguments.indexOf("--minutes");
        return at < 0 ? 0 : Double.parseDouble(arguments.get(at + 1));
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
            Thread.sleep(WARM_UP);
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
            if (window.isPresent() && onFx(() -> window.get().keys().shown().size()) >= CrowdedServer.KEYS * 9 / 10) {
                return window.get();
            }
        }
    }

    private static Optional<ConsoleWindow> window() {
        return Window.getWindows().stream()
                .map(window -> window.getScene().getRoot())
                .filter(ConsoleWindow.class::isInstance)
                .map(ConsoleWindow.class::cast)
                .findFirst();
    }

    private void round(ConsoleWindow window) throws Exception {
        Set<Node> ways = onFx(() -> window.lookupAll(".rail .toggle-button"));
        for (Node way : ways) {
            onFx(() -> {
                ((ToggleButton) way).fire();
                askForTheCrowdedKey(window);
                return null;
            });
            Thread.sleep(SETTLE);
            onFx(() -> {
                screen.reset();
                return null;
            });
            Thread.sleep(EACH);
            report(way.getId().substring("rail-".length()), onFx(screen::measured), onFx(() -> leftOut(window)));
        }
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
