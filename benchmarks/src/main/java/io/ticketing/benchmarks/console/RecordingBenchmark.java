package io.ticketing.benchmarks.console;

import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.ToDoubleFunction;

/**
 * Compares the recording formats on the same data: the size of their blocks, and the time to write and to read them in memory. The data
 * are the table of a {@link CrowdedServer} and ten seconds of its changes and events.
 */
public final class RecordingBenchmark {
    private static final int KEYS = 100_000;
    private static final int EVENTS_PER_SECOND = 10_000;
    private static final int SECONDS = 10;
    private static final int WARM_UP_ROUNDS = 10;
    private static final int ROUNDS = 15;

    private record Round(long bytes, long writeNanos, long readNanos) {}

    private RecordingBenchmark() {}

    public static void main(String[] arguments) throws Exception {
        List<SignalBlock> changes = new ArrayList<>();
        SignalBlock table;
        Process server = ConsoleHarness.start(KEYS, EVENTS_PER_SECOND);
        try {
            table = observe(HostPort.parse(ConsoleHarness.awaitReady(server)[2], 0), changes);
        } finally {
            server.destroy();
            server.waitFor();
        }
        System.out.printf("%-28s %14s %14s   format 2 to format 1%n", "", "format 1", "format 2");
        compare("100,000 keys", List.of(table));
        compare("10 s of changes", changes);
    }

    /**
     * Observes the server and returns a recording block with a snapshot of its lock table. It also adds a block for
     * each following second to {@code changes}.
     */
    private static SignalBlock observe(HostPort node, List<SignalBlock> changes) throws InterruptedException {
        Queue<SignalEntry> arrived = new ConcurrentLinkedQueue<>();
        try (ObserverClient _ = ObserverClient.start(
                ObserverOptions.to(node, "benchmark"),
                ObserverSubscription.EVERYTHING,
                signal -> arrived.add(new SignalEntry(System.nanoTime(), node, signal)))) {
            // The first seconds also bring the server's backlog of events, which is not part of the steady load.
            SignalEntry table = take(arrived, Duration.ofSeconds(5)).stream()
                    .filter(entry -> entry.signal() instanceof Signal.Snapshot)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("The server did not send its table within 5 s."));
            for (int second = 0; second < SECONDS; second++) {
                List<SignalEntry> entries = take(arrived, Duration.ofSeconds(1));
                changes.add(SignalBlock.of(false, System.currentTimeMillis(), entries));
            }
            return SignalBlock.of(true, System.currentTimeMillis(), List.of(table));
        }
    }

    private static List<SignalEntry> take(Queue<SignalEntry> arrived, Duration after) throws InterruptedException {
        Thread.sleep(after);
        List<SignalEntry> entries = new ArrayList<>();
        for (SignalEntry next = arrived.poll(); next != null; next = arrived.poll()) {
            entries.add(next);
        }
        return entries;
    }

    private static void compare(String what, List<SignalBlock> blocks) throws IOException {
        List<Round> first = new ArrayList<>();
        List<Round> second = new ArrayList<>();
        for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
            Round one = measure(RecordingFormat.V1, blocks);
            Round two = measure(RecordingFormat.V2, blocks);
            if (round >= 0) {
                first.add(one);
                second.add(two);
            }
        }
        print(what + ", KiB", first, second, round -> round.bytes() / 1024.0);
        print(what + ", write, ms", first, second, round -> round.writeNanos() / 1e6);
        print(what + ", read, ms", first, second, round -> round.readNanos() / 1e6);
    }

    private static Round measure(RecordingFormat format, List<SignalBlock> blocks) throws IOException {
        long bytes = 0;
        long writeNanos = 0;
        long readNanos = 0;
        for (SignalBlock block : blocks) {
            long start = System.nanoTime();
            byte[] stored = format.encode(block);
            long written = System.nanoTime();
            SignalBlock read = format.decode(
                    Arrays.copyOfRange(stored, Block.HEAD_BYTES, stored.length), 0, ProblemDecoder.VERBATIM);
            readNanos += System.nanoTime() - written;
            writeNanos += written - start;
            bytes += stored.length;
            if (read.entries().size() != block.entries().size()) {
                throw new IllegalStateException("Format " + format.version() + " lost entries.");
            }
        }
        return new Round(bytes, writeNanos, readNanos);
    }

    private static void print(String what, List<Round> first, List<Round> second, ToDoubleFunction<Round> value) {
        double one = median(first, value);
        double two = median(second, value);
        System.out.printf(Locale.ROOT, "%-28s %,14.0f %,14.0f   %.2f%n", what, one, two, two / one);
    }

    private static double median(List<Round> rounds, ToDoubleFunction<Round> value) {
        return rounds.stream().mapToDouble(value).sorted().toArray()[rounds.size() / 2];
    }
}
