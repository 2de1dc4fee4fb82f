package io.ticketing.app.operations.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.PastDownload;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeHistoryTest {
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final long SHIFT = 1_000;

    @TempDir
    private Path folder;

    private static ReportedKey key(long atNanos) {
        ReportedKey held = Observed.held("k", 1, atNanos + 5_000_000, List.of(Observed.waiter(2, atNanos)));
        return new ReportedKey(
                held.key(),
                held.holding(),
                held.holder(),
                1,
                atNanos,
                atNanos,
                held.lastRow(),
                held.queue(),
                List.of());
    }

    private static Signal all(long atNanos) {
        return new Signal.Snapshot(List.of(key(atNanos)), 1, atNanos);
    }

    private static Signal delta(long atNanos) {
        return new Signal.Delta(List.of(key(atNanos)), List.of(), 1, 7, atNanos);
    }

    private static Signal gap(long atNanos) {
        return new Signal.Lost(NODE, Link.NO_HISTORY, atNanos);
    }

    /**
     * Writes a history segment file with a snapshot of the keys at {@code start}, and a change to the keys at each of
     * the next two nanoseconds.
     */
    private PastDownload.Segment segment(long start, boolean isDamaged) throws IOException {
        Path file = Files.write(folder.resolve(start + ".rec"), RecordingFormat.encode(new RecordingHeader(start, 0)));
        for (long at = start; at <= start + 2; at++) {
            byte[] block = RecordingFormat.encode(SignalBlock.of(
                    at == start,
                    0,
                    List.of(new SignalEntry(at, new HostPort("0.0.0.0", 1), at == start ? all(at) : delta(at)))));
            Files.write(file, isDamaged && at == start + 1 ? new byte[block.length] : block, StandardOpenOption.APPEND);
        }
        return new PastDownload.Segment(file, start + SHIFT);
    }

    private static List<Signal> read(PastDownload.Segment... segments) throws IOException {
        return read(List.of(), segments);
    }

    private static List<Signal> read(List<SignalEntry> seen, PastDownload.Segment... segments) throws IOException {
        List<SignalEntry> entries = new ArrayList<>();
        try (NodeHistory history = new NodeHistory(NODE, List.of(segments), 0, seen)) {
            while (history.nextNanos() != Long.MAX_VALUE) {
                entries.add(history.take());
            }
        }
        assertThat(entries).extracting(SignalEntry::node).containsOnly(NODE);
        return entries.stream().map(SignalEntry::signal).toList();
    }

    @Test
    void consecutiveSegmentsAreJoinedAndShiftedToTheLocalClock() throws IOException {
        assertThat(read(segment(0, false), segment(2, false)))
                .containsExactly(gap(0), all(1_000), delta(1_001), delta(1_002), delta(1_003), delta(1_004));
    }

    @Test
    void aMissingSegmentIsAGap() throws IOException {
        assertThat(read(segment(0, false), segment(4, false))).containsSequence(delta(1_002), gap(1_002), all(1_004));
    }

    @Test
    void damageIsAGapUntilTheNextSegment() throws IOException {
        assertThat(read(segment(0, true), segment(2, false))).containsSequence(all(1_000), gap(1_000), all(1_002));
    }

    @Test
    void whatTheConsoleSawStandsInForTheHistoryThatARestartHasLost() throws IOException {
        Signal died = new Signal.Lost(NODE, Problem.verbatim("Closed."), 30);
        List<SignalEntry> seen = List.of(
                new SignalEntry(10, NODE, all(10)),
                new SignalEntry(20, new HostPort("db8", 5325), all(20)),
                new SignalEntry(30, NODE, died),
                new SignalEntry(1_001, NODE, all(1_001)));

        assertThat(read(seen, segment(0, false)))
                .containsExactly(gap(0), all(10), died, all(1_000), delta(1_001), delta(1_002));
        assertThat(read(seen)).containsExactly(gap(0), all(10), died, all(1_001));
        assertThat(read(seen.subList(0, 1), segment(0, false))).startsWith(gap(0), all(10), gap(10), all(1_000));
    }
}
