package io.ticketing.app.past;

import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Makes recordings of the past of the server that a state shows. Any thread; each call works on a thread of its own. */
public final class PastRecordings {
    /** From each node: about a million events, which are read in some seconds. */
    static final long BYTES_TO_SHOW = 32L * 1024 * 1024;

    private static final long BYTES_TO_SAVE = 8 * BYTES_TO_SHOW;

    private PastRecordings() {}

    /** Writes the last hour to this file, in place of one that is there. Of a failure {@link Problem#from} says why. */
    public static CompletableFuture<Void> saveLastHour(ConsoleState state, Path file) {
        return inBackground(() -> {
                    try (FetchedPast past = FetchedPast.of(state, Duration.ZERO, BYTES_TO_SAVE)) {
                        return write(past.record(), file);
                    }
                })
                .thenAccept(_ -> {});
    }

    /** The same of a recording that is there already, whole. */
    public static CompletableFuture<Void> copy(Path recording, Path file) {
        return inBackground(() -> write(recording, file)).thenAccept(_ -> {});
    }

    /** Opens the time around a moment of this machine's wall clock. */
    public static CompletableFuture<PastReplay> replayAt(ConsoleState state, Instant moment) {
        return inBackground(() -> {
            FetchedPast past = FetchedPast.of(state, Duration.between(moment, Instant.now()), BYTES_TO_SHOW);
            try {
                return new PastReplay(past, moment);
            } catch (IOException | RuntimeException failed) {
                past.close();
                throw failed;
            }
        });
    }

    /**
     * Downloads the time around a moment, and lets the reader read it as a recording that is dated by this machine's clocks. Unlike the
     * other methods, this one blocks. The files are deleted when it returns.
     *
     * @param age how long ago the moment was
     * @throws IOException if the server keeps no history, or it cannot be read
     */
    public static <T> T readAround(ConsoleState state, Duration age, Function<Recording, T> reader)
            throws IOException, InterruptedException {
        try (FetchedPast past = FetchedPast.of(state, age, BYTES_TO_SHOW);
                Recording recording = Recording.open(past.record())) {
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

    private static <T> CompletableFuture<T> inBackground(Work<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.run();
                    } catch (IOException | InterruptedException failed) {
                        throw new CompletionException(new ProblemException(Problem.from(failed), failed));
                    }
                },
                Thread.ofPlatform().name("console-history").daemon()::start);
    }
}
