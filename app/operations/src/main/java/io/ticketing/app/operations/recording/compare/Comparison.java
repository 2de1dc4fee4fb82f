package io.ticketing.app.operations.recording.compare;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingDefect;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Compares two recordings of a server's lock activity, which are aligned at their starts. It provides their total
 * counts and durations, and the state of their keys at any offset from the start. The files stay open until the
 * comparison is closed. This class is not thread-safe.
 */
public final class Comparison implements AutoCloseable {
    private final Recording first;
    private final Recording second;
    private final RecordingTotals firstTotals;
    private final RecordingTotals secondTotals;
    private final StoreSeeker firstKeys;
    private final StoreSeeker secondKeys;

    private Comparison(Recording first, Recording second) {
        this.first = first;
        this.second = second;
        this.firstTotals = RecordingTotals.of(first);
        this.secondTotals = RecordingTotals.of(second);
        this.firstKeys = new StoreSeeker(first, 0);
        this.secondKeys = new StoreSeeker(second, 0);
    }

    /**
     * Opens both recordings and reads them completely.
     *
     * @throws io.ticketing.app.operations.recording.InvalidRecordingException if a file is not a readable recording
     * @throws IOException if a file cannot be read
     */
    public static Comparison open(Path first, Path second) throws IOException {
        Recording one = Recording.open(first);
        try {
            return open(one, Recording.open(second));
        } catch (IOException unreadable) {
            one.close();
            throw unreadable;
        }
    }

    private static Comparison open(Recording one, Recording other) throws IOException {
        try {
            return new Comparison(one, other);
        } catch (UncheckedIOException changed) {
            other.close();
            throw changed.getCause();
        }
    }

    /** Returns the totals of the first recording. */
    public RecordingTotals first() {
        return firstTotals;
    }

    /** Returns the totals of the second recording. */
    public RecordingTotals second() {
        return secondTotals;
    }

    /** Returns the defects, such as damaged data, that were found in the second recording's file. */
    public List<RecordingDefect> defectsOfSecond() {
        return second.defects();
    }

    /** Returns the second recording, which stays open until this comparison is closed. */
    public Recording secondRecording() {
        return second;
    }

    /** Returns the event counts and durations of every key that has events in either recording. */
    public List<KeyTotals> keyTotals() {
        return KeyTotals.of(firstTotals, secondTotals);
    }

    /**
     * Returns the state of both recordings at this offset from their starts. For a recording that is shorter, its final
     * state is used.
     *
     * @throws UncheckedIOException if a file can no longer be read
     */
    public AlignedState stateAt(long offsetNanos) {
        long firstNanos = instantIn(first, offsetNanos);
        long secondNanos = instantIn(second, offsetNanos);
        Map<Key, ReportedKey> one = firstKeys.keysAt(firstNanos);
        Map<Key, ReportedKey> other = secondKeys.keysAt(secondNanos);
        TreeSet<Key> all = new TreeSet<>(one.keySet());
        all.addAll(other.keySet());
        List<KeyPair> keys = all.stream()
                .map(key -> new KeyPair(key, Optional.ofNullable(one.get(key)), Optional.ofNullable(other.get(key))))
                .toList();
        return new AlignedState(
                new ClockMapping(firstNanos, first.wallMillis(firstNanos)),
                new ClockMapping(secondNanos, second.wallMillis(secondNanos)),
                keys);
    }

    /**
     * Returns the files of the recordings that do not know the state of the keys at this offset from their start,
     * because the recording had ended or was not receiving data from the server.
     */
    public List<Path> filesWithoutDataAt(long offsetNanos) {
        List<Path> blind = new ArrayList<>();
        if (!firstKeys.isSeenAt(first.startNanos() + offsetNanos)) {
            blind.add(first.path());
        }
        if (!secondKeys.isSeenAt(second.startNanos() + offsetNanos)) {
            blind.add(second.path());
        }
        return blind;
    }

    private static long instantIn(Recording recording, long offsetNanos) {
        return Math.min(recording.startNanos() + offsetNanos, recording.endNanos());
    }

    @Override
    public void close() throws IOException {
        try (first) {
            second.close();
        }
    }
}
