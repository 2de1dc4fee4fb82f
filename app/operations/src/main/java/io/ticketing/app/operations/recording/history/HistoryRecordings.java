package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;

/**
 * Turns the history of the connected server into recordings. This class is thread-safe, and each method that returns a
 * future works on a new thread.
 */
public final class HistoryRecordings {
    /** The download limit per node. It holds about a million events, which take a few seconds to read. */
    static final long BYTES_TO_SHOW = 32L * 1024 * 1024;

    private static final long BYTES_TO_SAVE = 8 * BYTES_TO_SHOW;

    private HistoryRecordings() {}

    /**
     * Saves the last hour to this file, replacing an existing file. If the future fails, {@link Problem#from} gives the
     * reason.
     *
     * @param seen what the console has received itself, oldest first; it stands in for the history that a node has lost
     */
    public static CompletableFuture<Void> saveLastHour(ConsoleState state, List<SignalEntry> seen, Path file) {
        return inBackground(
                        () -> {
                            try (DownloadedHistory history =
                                    DownloadedHistory.of(state, seen, Duration.ZERO, BYTES_TO_SAVE, _ -> {})) {
                                return write(history.record(), file);
                            }
                        },
                        _ -> {})
                .thenAccept(_ -> {});
    }

    /** Is like {@link #saveLastHour}, but saves what is left of a period of this machine's wall clock. */
    public static CompletableFuture<Void> save(
            ConsoleState state, List<SignalEntry> seen, RecordingCoverage.Period period, Path file) {
        return inBackground(() -> writePeriod(state, seen, period, file), _ -> {})
                .thenAccept(_ -> {});
    }

    private static Path writePeriod(
            ConsoleState state, List<SignalEntry> seen, RecordingCoverage.Period period, Path file)
            throws IOException, InterruptedException {
        ClockMapping now = new ClockMapping(System.nanoTime(), System.currentTimeMillis());
        Duration half = Duration.ofMillis((period.toMillis() - period.fromMillis()) / 2);
        Duration age =
                Duration.ofMillis(now.nowWallMillis() - period.fromMillis()).minus(half);
        try (DownloadedHistory history = DownloadedHistory.of(state, seen, age, half, BYTES_TO_SAVE, _ -> {})) {
            if (history.isEmpty() && state.nodes().all().stream().noneMatch(NodeState::offersHistory)) {
                throw new ProblemException(AppProblem.of("past.none"));
            }
            return write(history.recordBetween(now.nanosAt(period.fromMillis()), now.nanosAt(period.toMillis())), file);
        }
    }

    /** Copies an existing recording to this file, and reports failures like {@link #saveLastHour}. */
    public static CompletableFuture<Void> copy(Path recording, Path file) {
        return inBackground(() -> write(recording, file), _ -> {}).thenAccept(_ -> {});
    }

    /**
     * Opens a replay of the history around a moment of this machine's wall clock. Cancelling the future ends the work
     * and deletes its files.
     *
     * @param seen is used as in {@link #saveLastHour}
     * @param progress receives the share of the work that is done, from 0 to 1, often and on the working thread
     */
    public static CompletableFuture<HistoryReplay> replayAt(
            ConsoleState state, List<SignalEntry> seen, Instant moment, DoubleConsumer progress) {
        return inBackground(
                () -> {
                    DownloadedHistory history = DownloadedHistory.of(
                            state, seen, Duration.between(moment, Instant.now()), BYTES_TO_SHOW, progress);
                    try {
                        return new HistoryReplay(history, moment);
                    } catch (IOException | InterruptedException | RuntimeException failed) {
                        history.close();
                        throw failed;
                    }
                },
                HistoryReplay::close);
    }

    /**
     * Downloads the history around a moment, and passes it to the reader as a recording that uses this machine's
     * clocks. Unlike the other methods, this one blocks. The files are deleted when it returns.
     *
     * @param age how long ago the moment was
     * @throws IOException if the server keeps no history, or the history cannot be read
     */
    public static <T> T readAround(ConsoleState state, Duration age, Function<Recording, T> reader)
            throws IOException, InterruptedException {
        try (DownloadedHistory history = DownloadedHistory.of(state, List.of(), age, BYTES_TO_SHOW, _ -> {});
                Recording recording = Recording.open(history.record())) {
            return reader.apply(recording);
        }
    }

    private static Path write(Path recording, Path file) throws IOException {
        WholeFile.writeDocument(file, out -> Files.copy(recording, out));
        return file;
    }

    private interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    /** Runs the work until it ends or the future is cancelled. A result that nobody wants any more is discarded. */
    private static <T> CompletableFuture<T> inBackground(Work<T> work, Consumer<T> discard) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread worker = Thread.ofPlatform().name("console-history").daemon().start(() -> {
            try {
                T made = work.run();
                if (!result.complete(made)) {
                    discard.accept(made);
                }
            } catch (IOException | InterruptedException failed) {
                result.completeExceptionally(new ProblemException(Problem.from(failed), failed));
            } catch (RuntimeException | Error failed) {
                result.completeExceptionally(failed);
            }
        });
        var _ = result.whenComplete((_, _) -> {
            if (result.isCancelled()) {
                worker.interrupt();
            }
        });
        return result;
    }
}
