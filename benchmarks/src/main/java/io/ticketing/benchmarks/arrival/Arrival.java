package io.ticketing.benchmarks.arrival;

import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.benchmarks.Spread;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Lets the monitor, the commands and the console of one build arrive at a server, and prints a line for each figure. */
final class Arrival {
    private static final int KEYS_RUNS = 3;
    private static final String LATE = "MISSED: not within " + Build.PATIENCE.toSeconds() + " s, or it exited";

    private static final String STARTED = "started";

    private final Build build;
    private final Target server;

    Arrival(Build build, Target server) {
        this.build = build;
        this.server = server;
    }

    void measureReaders() throws IOException, InterruptedException {
        diagnose();
        journal();
        month();
        window();
    }

    /** The first monitor takes over from another, and may have to read the history. The second is its restart. */
    void measureMonitor(HungServer hung) throws IOException, InterruptedException {
        try (RunningMonitor first = new RunningMonitor(build, server)) {
            print("a new monitor of " + build.name() + " is blind", seconds(first.awaitSight()));
            long seeingNanos = System.nanoTime();
            var _ = hung.await(
                    state -> StoredDiagnosis.of(state.journal())
                            .filter(last -> !last.entry().getBuiltIn() && last.atNanos() > seeingNanos)
                            .isPresent(),
                    "got no diagnosis from that monitor");
        }
        try (RunningMonitor monitor = new RunningMonitor(build, server)) {
            OptionalDouble blind = monitor.awaitSight();
            print(
                    "  and after its restart",
                    seconds(blind, 5)
                            + (blind.isEmpty() || monitor.pagesForTheHang() ? "" : "; MISSED: it has no incident"));
        }
    }

    private void diagnose() throws IOException, InterruptedException {
        List<Double> keys = new ArrayList<>();
        while (keys.size() < KEYS_RUNS) {
            Build.Run run = build.run(server, "keys");
            if (run.exitCode() != 0) {
                print("diagnose", "MISSED: keys exited with code " + run.exitCode());
                return;
            }
            keys.add(run.seconds());
        }
        double keysSeconds = Spread.of(keys).median();
        Build.Run run = build.run(server, "diagnose");
        double ratio = run.seconds() / keysSeconds;
        print(
                "diagnose",
                run.hasEnded()
                        ? String.format(
                                Locale.ROOT,
                                "%.1f s, %.1f times the %.2f s of keys%s",
                                run.seconds(),
                                ratio,
                                keysSeconds,
                                ratio > 3 ? "; MISSED: the goal is 3 times" : "")
                        : LATE);
        print("  it names the culprit", yesOrNo(run.output().contains(Shop.CULPRIT)));
        print("  it offers the release", yesOrNo(run.output().contains("force-release " + Shop.KEY)));
    }

    private void journal() throws IOException, InterruptedException {
        Build.Run run = build.run(server, "journal", "--since=30d", "--json");
        long listed = Pattern.compile("\"subject\": ?\"" + OlderIncidents.SUBJECT)
                .matcher(run.output())
                .results()
                .count();
        String time = seconds(run.hasEnded() ? OptionalDouble.of(run.seconds()) : OptionalDouble.empty(), 1);
        print(
                "journal of 30 days",
                !run.hasEnded() || listed >= OlderIncidents.COUNT
                        ? time
                        : "MISSED: it listed " + listed + " of the older incidents, with exit code " + run.exitCode());
    }

    private void month() throws IOException, InterruptedException {
        Build.Run run = build.run(server, "keys", "--by=pattern", "--last=month");
        long listed = run.output()
                .lines()
                .filter(line -> line.startsWith(OlderSums.PATTERN))
                .count();
        print(
                "keys --by pattern, a month",
                listed == OlderSums.PATTERNS
                        ? seconds(OptionalDouble.of(run.seconds()))
                        : "MISSED: it listed " + listed + " of the patterns, with exit code " + run.exitCode());
    }

    private void window() throws IOException, InterruptedException {
        Process console = build.startProbedConsole(server);
        long startNanos = System.nanoTime();
        // Unlike the process, its handle leaves the output open, so the loop below just reads to the end.
        ProcessHandle handle = console.toHandle();
        CompletableFuture.delayedExecutor(Build.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .execute(handle::destroyForcibly);
        Map<String, Long> seenNanos = new HashMap<>(Map.of(STARTED, startNanos));
        try (var lines = console.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                seenNanos.put(line, System.nanoTime());
                if (line.equals(WindowProbe.DONE)) {
                    break;
                }
            }
        } finally {
            console.destroyForcibly().waitFor();
        }
        print("window: culprit and button", seconds(between(seenNanos, WindowProbe.SHOWN, WindowProbe.ANSWER), 1));
        print("  from the start of Java", seconds(between(seenNanos, STARTED, WindowProbe.ANSWER)));
        print("window: list of 30 days", afterClick(seenNanos, WindowProbe.CLICKED, WindowProbe.MONTH));
        print(
                "window: month of " + OlderSums.PATTERNS + " patterns",
                afterClick(seenNanos, WindowProbe.CLICKED_FOR_PATTERNS, WindowProbe.PATTERNS));
    }

    private static String afterClick(Map<String, Long> seenNanos, String click, String shown) {
        if (seenNanos.containsKey(click)) {
            return seconds(between(seenNanos, click, shown), 1);
        }
        return seenNanos.containsKey(WindowProbe.DONE) ? "MISSED: it has no such range" : "not tried";
    }

    private static OptionalDouble between(Map<String, Long> seenNanos, String from, String to) {
        Long fromNanos = seenNanos.get(from);
        Long toNanos = seenNanos.get(to);
        return fromNanos == null || toNanos == null
                ? OptionalDouble.empty()
                : OptionalDouble.of((toNanos - fromNanos) / 1e9);
    }

    static String seconds(OptionalDouble seconds, int goalSeconds) {
        return seconds(seconds)
                + (seconds.orElse(0) > goalSeconds ? "; MISSED: the goal is " + goalSeconds + " s" : "");
    }

    private static String seconds(OptionalDouble seconds) {
        return seconds.isEmpty() ? LATE : String.format(Locale.ROOT, "%.2f s", seconds.getAsDouble());
    }

    private static String yesOrNo(boolean isSo) {
        return isSo ? "yes" : "MISSED: no";
    }

    static void print(String figure, String result) {
        System.out.printf("    %-30s %s%n", figure, result);
    }
}
