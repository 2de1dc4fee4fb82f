package io.ticketing.benchmarks.replay;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.benchmarks.ChildJvm;
import io.ticketing.benchmarks.Spread;
import io.ticketing.observer.Signal;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the processor time of {@code diagnose} for a recording, beside that of only reading the recording into a store.
 * Each measurement has a new JVM, because a monitor that restarts has one too. Run it with {@code ./bench replay}.
 *
 * <p>The arguments are the recording, and the number of rounds.
 */
final class ReplayBenchmark {
    private ReplayBenchmark() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String file = arguments[0];
        int rounds = Integer.parseInt(arguments[1]);
        describe(Path.of(file));
        List<Double> reading = new ArrayList<>();
        List<Double> diagnosing = new ArrayList<>();
        List<Double> ratios = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            reading.add(seconds(TimedReplay.READ, file));
            diagnosing.add(seconds(TimedReplay.DIAGNOSE, file));
            ratios.add(diagnosing.getLast() / reading.getLast());
        }
        System.out.println(
                "processor seconds to read it:      " + Spread.of(reading).format("%.1f"));
        System.out.println(
                "processor seconds to diagnose it:  " + Spread.of(diagnosing).format("%.1f"));
        System.out.println(
                "ratio:                             " + Spread.of(ratios).format("%.1f"));
    }

    private static void describe(Path file) throws IOException {
        try (Recording recording = Recording.open(file)) {
            AtomicLong events = new AtomicLong();
            recording.forEach(entry -> events.addAndGet(
                    entry.signal() instanceof Signal.Events batch
                            ? batch.events().size()
                            : 0));
            System.out.printf(
                    Locale.ROOT,
                    "The recording has %,d events in %.0f minutes.%n",
                    events.get(),
                    (recording.endNanos() - recording.startNanos()) / 60e9);
        }
    }

    private static double seconds(String task, String file) throws IOException, InterruptedException {
        Process child = ChildJvm.of(
                        ManagementFactory.getRuntimeMXBean().getInputArguments(), TimedReplay.class, task, file)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> lines = child.inputReader(StandardCharsets.UTF_8).lines().toList();
        if (child.waitFor() != 0) {
            throw new IOException("The task " + task + " has failed, so its time would mean nothing.");
        }
        return Long.parseLong(lines.getLast()) / 1e3;
    }
}
