package io.ticketing.history;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a client history for a test. Times are in seconds, and operations get their ids in the order in which they are
 * added.
 */
final class HistoryBuilder {
    static final long SECOND = 1_000_000_000L;
    private static final long LEASE = 10 * SECOND;

    private final List<Operation> operations = new ArrayList<>();

    private static KeySet keys(String names) {
        return KeySet.sorted(List.of(names.split("\\+")).stream().map(Key::of).toList());
    }

    private HistoryBuilder add(Request request, double call, double end, Outcome outcome) {
        long id = operations.size() + 1L;
        long returned = outcome instanceof Outcome.Unknown ? Operation.OPEN : nanos(end);
        operations.add(new Operation(id, "c" + id, request, nanos(call), returned, outcome));
        return this;
    }

    private static long nanos(double seconds) {
        return Math.round(seconds * SECOND);
    }

    /** Adds an acquire with a lease of 10 s. */
    HistoryBuilder acquire(String names, double call, double end, Outcome outcome) {
        return add(new Request.Acquire(keys(names), 1, 5 * SECOND, LEASE), call, end, outcome);
    }

    HistoryBuilder granted(String names, long token, double call, double end) {
        return acquire(names, call, end, new Outcome.Granted(token));
    }

    HistoryBuilder timedOut(String names, double call, double end) {
        return acquire(names, call, end, new Outcome.TimedOut());
    }

    HistoryBuilder lostAcquire(String names, double call) {
        return acquire(names, call, call, new Outcome.Unknown());
    }

    HistoryBuilder release(String names, long token, double call, double end, Outcome outcome) {
        return add(new Request.Release(keys(names), token), call, end, outcome);
    }

    HistoryBuilder released(String names, long token, double call, double end) {
        return release(names, token, call, end, new Outcome.Released());
    }

    HistoryBuilder notCurrent(String names, long token, double call, double end) {
        return release(names, token, call, end, new Outcome.NotCurrent());
    }

    HistoryBuilder lostRelease(String names, long token, double call) {
        return release(names, token, call, call, new Outcome.Unknown());
    }

    History history() {
        return History.of(operations);
    }

    Verdict verdict() {
        return HistoryChecker.STRICT.check(history());
    }

    /** Returns the operation that was added at this position, counting from 1. */
    Operation operation(int number) {
        return operations.get(number - 1);
    }
}
