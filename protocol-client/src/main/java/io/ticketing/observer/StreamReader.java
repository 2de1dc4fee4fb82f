package io.ticketing.observer;

import io.ticketing.observer.proto.Delta;
import io.ticketing.observer.proto.EventBatch;
import io.ticketing.observer.proto.SnapshotPart;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Converts the server's frames for the current subscription to notifications for the listener, and drops frames of
 * earlier subscriptions.
 */
final class StreamReader {
    private final EventSequence sequence;
    private final Consumer<Signal> signals;
    private final Consumer<SnapshotProgress> progress;
    private List<ReportedKey> snapshot = new ArrayList<>();
    private List<ReportedKey> firstKeys = List.of();
    private long generation;

    StreamReader(EventSequence sequence, Consumer<Signal> signals, Consumer<SnapshotProgress> progress) {
        this.sequence = sequence;
        this.signals = signals;
        this.progress = progress;
    }

    /**
     * Starts a new subscription and returns its generation, the number that the server repeats in each frame for that
     * subscription.
     */
    long begin() {
        dropSnapshot();
        generation++;
        return generation;
    }

    void read(SnapshotPart part, long madeNanos) {
        if (part.getGeneration() != generation) {
            return;
        }
        MessageDecoder reader = new MessageDecoder(part.getClock(), madeNanos);
        part.getKeysList().forEach(state -> snapshot.add(reader.key(state)));
        if (part.getLast()) {
            signals.accept(new Signal.Snapshot(List.copyOf(snapshot), part.getKeysInAll(), madeNanos));
            dropSnapshot();
        } else {
            firstKeys = firstKeys.isEmpty() ? List.copyOf(snapshot) : firstKeys;
            progress.accept(new SnapshotProgress(firstKeys, snapshot.size(), part.getKeysInAll()));
        }
    }

    private void dropSnapshot() {
        snapshot = new ArrayList<>();
        firstKeys = List.of();
    }

    void read(Delta delta, long madeNanos) {
        if (delta.getGeneration() != generation) {
            return;
        }
        MessageDecoder reader = new MessageDecoder(delta.getClock(), madeNanos);
        signals.accept(new Signal.Delta(
                delta.getChangedList().stream().map(reader::key).toList(),
                MessageDecoder.keys(delta.getGoneList()),
                delta.getKeysInAll(),
                delta.getChanges(),
                madeNanos));
    }

    void read(EventBatch batch, long madeNanos) {
        if (batch.getGeneration() != generation) {
            return;
        }
        MessageDecoder reader = new MessageDecoder(batch.getClock(), madeNanos);
        List<ReportedEvent> known = batch.getEventsList().stream()
                .filter(MessageDecoder::isKnown)
                .map(reader::event)
                .toList();
        // Events of a kind that only a newer server knows count as missed too.
        long missed = sequence.missedBefore(batch) + batch.getEventsCount() - known.size();
        if (missed > 0 || !known.isEmpty()) {
            signals.accept(new Signal.Events(known, missed));
        }
    }
}
