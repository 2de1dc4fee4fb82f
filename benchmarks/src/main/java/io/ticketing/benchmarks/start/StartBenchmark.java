package io.ticketing.benchmarks.start;

import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.Settings;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import java.awt.AWTException;
import java.awt.Dimension;
import java.awt.Rectangle;
import java.awt.Robot;
import java.awt.Toolkit;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measures start-up time on Linux, including the launcher, and compares it with a bare JVM. A short command is timed
 * until it exits, and the console until its window is drawn. The arguments are the launcher and the number of rounds.
 * Run it with {@code ./bench start}.
 */
final class StartBenchmark {
    private static final Path CONFIGURATION = Path.of("target/bench-start").toAbsolutePath();
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final String launcher;
    private final Target server;
    private final SettingsFile settings = new SettingsFile(CONFIGURATION.resolve("ticketing/console.json"));
    private final Robot screen = new Robot();
    private final Map<String, List<Cost>> costs = new LinkedHashMap<>();

    private record Cost(double processorSeconds, double elapsedSeconds) {}

    private StartBenchmark(String launcher, Target server) throws AWTException {
        this.launcher = launcher;
        this.server = server;
    }

    public static void main(String[] arguments) throws Exception {
        // Capturing the screen through GTK would take processor time away from the console.
        System.setProperty("awt.robot.gtk", "false");
        int rounds = Integer.parseInt(arguments[1]);
        try (Sandbox sandbox = new EmbeddedSandbox(_ -> () -> {})) {
            Target server = ((Sandbox.Start.Running) sandbox.start(false)).target();
            new StartBenchmark(arguments[0], server).measure(rounds);
        }
    }

    private void measure(int rounds) throws IOException, InterruptedException {
        // The first round is discarded, because it fills the operating system's caches.
        round();
        costs.clear();
        for (int round = 0; round < rounds; round++) {
            round();
        }
        System.out.println("| start | processor time, s | elapsed, s |\n|---|---:|---:|");
        costs.forEach((name, all) -> System.out.printf(
                "| %s | %s | %s |%n",
                name,
                medianAndRange(all.stream().map(Cost::processorSeconds).sorted().toList()),
                medianAndRange(all.stream().map(Cost::elapsedSeconds).sorted().toList())));
    }

    private static String medianAndRange(List<Double> sorted) {
        return String.format(
                Locale.ROOT, "%.2f (%.2f–%.2f)", sorted.get(sorted.size() / 2), sorted.getFirst(), sorted.getLast());
    }

    private void round() throws IOException, InterruptedException {
        run(
                "a bare JVM: `java --version`",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--version");
        run("`--version`", launcher, "--version");
        run("`--help`", launcher, "--help");
        Files.deleteIfExists(settings.path());
        useServer("");
        settings.save(Settings.DEFAULT.with(
                new Profiles(List.of(Profile.of(server, "", ProfileMarks.NONE, TokenStorage.NONE)))));
        useServer(", with a saved server");
        openConsole();
    }

    private void useServer(String suffix) throws IOException, InterruptedException {
        String at = "--server=" + server.client();
        String token = run("`acquire`" + suffix, launcher, "acquire", at, "key");
        run("`keys`" + suffix, launcher, "keys", at, "--observer=" + server.observer());
        run("`release`" + suffix, launcher, "release", at, "key", token);
    }

    /**
     * Runs and times a command, and returns the first line of its output. Bash does the timing, because Java cannot
     * report the processor time of a process that has exited.
     */
    private String run(String name, String... command) throws IOException, InterruptedException {
        List<String> timed = new ArrayList<>(List.of("bash", "-c", "TIMEFORMAT='%U %S %R'; time \"$@\"", "bash"));
        timed.addAll(List.of(command));
        Process process = process(timed).start();
        List<String> lines = process.inputReader(StandardCharsets.UTF_8).readAllLines();
        List<String> errors = process.errorReader(StandardCharsets.UTF_8).readAllLines();
        if (process.waitFor() != 0) {
            throw new IOException(name + " failed: " + errors);
        }
        double[] seconds = Arrays.stream(errors.getLast().replace(',', '.').split(" "))
                .mapToDouble(Double::parseDouble)
                .toArray();
        addCost(name, new Cost(seconds[0] + seconds[1], seconds[2]));
        return lines.getFirst();
    }

    private void openConsole() throws IOException, InterruptedException {
        int[] before = middleColumn();
        long beganNanos = System.nanoTime();
        Process console = process(List.of(launcher, "console")).inheritIO().start();
        try {
            while (!isDrawnOver(before)) {
                if (console.waitFor(Duration.ofMillis(10))
                        || System.nanoTime() - beganNanos > STARTUP_TIMEOUT.toNanos()) {
                    throw new IOException("The console showed no window in the middle of the screen.");
                }
            }
            Duration used = console.info().totalCpuDuration().orElseThrow();
            addCost(
                    "`console`, until it is drawn",
                    new Cost(used.toMillis() / 1e3, (System.nanoTime() - beganNanos) / 1e9));
        } finally {
            console.destroy();
            console.waitFor();
        }
    }

    /** Returns whether the window has content. An empty window and the desktop around it make only two colours. */
    private boolean isDrawnOver(int[] before) {
        int[] now = middleColumn();
        return !Arrays.equals(now, before) && Arrays.stream(now).distinct().count() > 2;
    }

    private int[] middleColumn() {
        Dimension size = Toolkit.getDefaultToolkit().getScreenSize();
        return screen.createScreenCapture(new Rectangle(size.width / 2, 0, 1, size.height))
                .getRGB(0, 0, 1, size.height, null, 0, 1);
    }

    private static ProcessBuilder process(List<String> command) {
        ProcessBuilder process = new ProcessBuilder(command);
        process.environment().put("XDG_CONFIG_HOME", CONFIGURATION.toString());
        return process;
    }

    private void addCost(String name, Cost cost) {
        costs.computeIfAbsent(name, _ -> new ArrayList<>()).add(cost);
    }
}
