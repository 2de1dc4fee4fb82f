package io.ticketing.app.operations.recording.history;

import io.ticketing.app.operations.recording.NodeHistory;
import io.ticketing.app.operations.state.Link;
import io.ticketing.observer.Signal;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads the histories of several nodes in time order. The nodes are downloaded one after another, so one history can end
 * before the others. Nothing is known about that node from then on. This class is not thread-safe.
 */
final class MergedHistories {
    /** A node's history is missing if that of the others goes on for this long after its end. */
    private static final long END_NANOS = TimeUnit.MILLISECONDS.toNanos(2_500);

    private final List<NodeHistory> nodes;
    private final List<SignalEntry> ends = new ArrayList<>();

    MergedHistories(List<NodeHistory> nodes) {
        this.nodes = nodes;
    }

    /** Returns the next update of any node, or empty at the end. */
    Optional<SignalEntry> next() throws IOException {
        NodeHistory first = null;
        long firstNanos = Long.MAX_VALUE;
        for (NodeHistory node : nodes) {
            if (node.nextNanos() < firstNanos) {
                first = node;
                firstNanos = node.nextNanos();
            }
        }
        if (first == null) {
            return Optional.empty();
        }
        if (!ends.isEmpty() && ends.getFirst().atNanos() < firstNanos) {
            return Optional.of(ends.removeFirst());
        }
        SignalEntry entry = first.take();
        if (first.nextNanos() == Long.MAX_VALUE && !isAbsence(entry.signal())) {
            long atNanos = firstNanos + END_NANOS;
            ends.add(new SignalEntry(atNanos, entry.node(), new Signal.Lost(entry.node(), Link.NO_HISTORY, atNanos)));
        }
        return Optional.of(entry);
    }

    private static boolean isAbsence(Signal signal) {
        return switch (signal) {
            case Signal.Connecting _, Signal.Lost _, Signal.Refused _, Signal.Silent _ -> true;
            case Signal.Connected _,
                    Signal.Heard _,
                    Signal.RoundTrip _,
                    Signal.Figures _,
                    Signal.Snapshot _,
                    Signal.Delta _,
                    Signal.Events _ -> false;
        };
    }
}
