package io.ticketing.app.drills.run;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Tracks, for each load-generating client, the periods in which its requests succeeded and those in which they failed.
 * Between these periods the client was waiting. Memory use is bounded, and the class is thread-safe.
 */
public final class ClientSpans implements Consumer<Operation> {
    private static final long JOINED_NANOS = 400_000_000L;
    private static final int KEPT = 500;

    private final Map<String, ArrayDeque<Span>> spans = new TreeMap<>();

    /**
     * A series of replies in quick succession that were all successes or all failures. The instants come from
     * {@link System#nanoTime}.
     */
    public record Span(long fromNanos, long toNanos, boolean isServed) {}

    ClientSpans() {}

    @Override
    public synchronized void accept(Operation operation) {
        long atNanos = operation.returnNanos();
        if (atNanos == Operation.OPEN) {
            return;
        }
        boolean isServed =
                operation.outcome() instanceof Outcome.Granted || operation.outcome() instanceof Outcome.Released;
        ArrayDeque<Span> ofClient = spans.computeIfAbsent(operation.client(), _ -> new ArrayDeque<>());
        Span last = ofClient.peekLast();
        boolean goesOn = last != null && last.isServed == isServed && atNanos - last.toNanos < JOINED_NANOS;
        ofClient.add(new Span(goesOn ? ofClient.removeLast().fromNanos : atNanos, atNanos, isServed));
        if (ofClient.size() > KEPT) {
            ofClient.removeFirst();
        }
    }

    synchronized List<List<Span>> all() {
        return spans.values().stream().map(List::copyOf).toList();
    }

    /**
     * Returns whether any client's requests succeeded without interruption from {@code fromNanos} until about
     * {@code toNanos}.
     */
    synchronized boolean wasServed(long fromNanos, long toNanos) {
        return spans.values().stream()
                .map(ArrayDeque::getLast)
                .anyMatch(
                        last -> last.isServed && last.fromNanos <= fromNanos && toNanos - last.toNanos < JOINED_NANOS);
    }
}
