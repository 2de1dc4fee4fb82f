package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What an observer saw of one simulated run, and what really happened.
 *
 * @param notes a readable list of the random choices that shaped the run
 * @param calmUntilNanos the instant until which everything was healthy
 * @param troubleNanos when the incident first became detectable; empty for a healthy run
 * @param nodeLostNanos when a failover killed a node permanently
 */
public record Run(
        Story story,
        long seed,
        String notes,
        Target target,
        List<SignalEntry> signals,
        long calmUntilNanos,
        OptionalLong troubleNanos,
        OptionalLong nodeLostNanos,
        long endNanos) {

    /** Writes the run to a new file, as {@code ticketing record} would. */
    public void record(Path file) throws IOException {
        record(signals, file);
    }

    public static void record(List<SignalEntry> signals, Path file) throws IOException {
        AtomicLong now = new AtomicLong(signals.getFirst().atNanos());
        try (Recorder recorder = Recorder.create(file, Long.MAX_VALUE, now::get, () -> VirtualTime.wallAt(now.get()))) {
            for (SignalEntry entry : signals) {
                now.set(entry.atNanos());
                recorder.accept(entry.node(), entry.signal());
            }
        }
    }
}
