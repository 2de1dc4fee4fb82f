package io.ticketing.app.compare;

import io.ticketing.app.export.Instants;
import io.ticketing.app.recording.Flaw;
import io.ticketing.app.recording.Recording;
import io.ticketing.app.replay.StoreSeeker;
import io.ticketing.observer.ObservedKey;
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
 * Two recordings side by side, aligned from their beginnings: their figures over the whole, and their keys at any distance from
 * there. It reads from the files until it is closed. Used by one thread at a time.
 */
public final class Comparison implements AutoCloseable {
    private final Recording first;
    private final Recording second;
    private final RecordingTotals firstWhole;
    private final RecordingTotals secondWhole;
    private final StoreSeeker firstKeys;
    private final StoreSeeker secondKeys;

    private Comparison(Recording first, Recording second) {
        this.first = first;
        this.second = second;
        this.firstWhole = RecordingTotals.of(first);
        this.secondWhole = RecordingTotals.of(second);
        this.firstKeys = new StoreSeeker(first, 0);
        this.secondKeys = new StoreSeeker(second, 0);
    }

    /**
     * Opens both and reads all of them.
     *
     * @throws io.ticketing.app.recording.NoRecording if one is none that can be read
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

    /** The first one, counted. */
    public RecordingTotals first() {
        return firstWhole;
    }

    /** The second one, counted. */
    public RecordingTotals second() {
        return secondWhole;
    }

    /** What is wrong with the second one's file. */
    public List<Flaw> flawsOfSecond() {
        return second.flaws();
    }

    /** The figures of every key that something happened to in either. */
    public List<KeyFigures> figures() {
        return KeyFigures.of(firstWhole, secondWhole);
    }

    /**
     * Both so long after their beginnings. A recording that has ended by then is taken at its end.
     *
     * @throws UncheckedIOException if a file cannot be read any more
     */
    public AlignedMoment after(long offsetNanos) {
        long firstNanos = instantIn(first, offsetNanos);
        long secondNanos = instantIn(second, offsetNanos);
        Map<Key, ObservedKey> one = firstKeys.keysAt(firstNanos);
        Map<Key, ObservedKey> other = secondKeys.keysAt(secondNanos);
        TreeSet<Key> all = new TreeSet<>(one.keySet());
        all.addAll(other.keySet());
        List<KeyPair> keys = all.stream()
                .map(key -> new KeyPair(key, Optional.ofNullable(one.get(key)), Optional.ofNullable(other.get(key))))
                .toList();
        return new AlignedMoment(
                new Instants(firstNanos, first.wallMillis(firstNanos)),
                new Instants(secondNanos, second.wallMillis(secondNanos)),
                keys);
    }

    /** The files that do not tell how the keys stood so long after their beginnings: they have ended, or saw nothing of the server. */
    public List<Path> blindAfter(long offsetNanos) {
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
