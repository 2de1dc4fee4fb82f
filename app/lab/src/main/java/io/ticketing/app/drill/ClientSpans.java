package io.ticketing.app.drill;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** When each client of a load was served and when it was turned away; between the spans it waited. Bounded and thread-safe. */
public final class ClientSpans implements Consumer<Operation> {
    private static final long JOINED_NANOS = 400_000_000L;
    private static final int KEPT = 500;

    private final Map<String, ArrayDeque<Span>> spans = new TreeMap<>();

    /** Answers of one kind in close succession, by {@link System#nanoTime}. */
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

    /** Whether some client has been served without a break from the one instant to about the other. */
    synchronized boolean wasServed(long fromNanos, long toNanos) {
        return spans.values().stream()
                .map(ArrayDeque::getLast)
                .anyMatch(
                        last -> last.isServed && last.fromNanos <= fromNanos && toNanos - last.toNanos < JOINED_NANOS);
    }
}
