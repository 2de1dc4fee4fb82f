package io.ticketing.app.recording;

import io.ticketing.observer.Signal;
import java.util.ArrayDeque;
import java.util.Optional;

/** What a node told of itself lately, newest last. */
final class RecentFigures {
    /** As many as the console holds against those of other nodes. */
    private static final int KEPT = 256;
    /** Over so long rates are counted. */
    private static final long RATE_NANOS = 1_000_000_000L;

    private final ArrayDeque<Signal.Figures> all = new ArrayDeque<>();

    void add(Signal.Figures next) {
        all.addLast(next);
        if (all.size() > KEPT) {
            all.removeFirst();
        }
    }

    void clear() {
        all.clear();
    }

    /** The newest that are old enough for rates to be counted from them to the last ones; of the same part that it plays. */
    Optional<Signal.Figures> beforeRates() {
        Signal.Figures last = all.peekLast();
        return last == null ? Optional.empty() : before(last);
    }

    private Optional<Signal.Figures> before(Signal.Figures last) {
        return all.reversed().stream()
                .filter(one -> last.asOfNanos() - one.asOfNanos() >= RATE_NANOS)
                .findFirst()
                .filter(one -> one.figures().getRole() == last.figures().getRole());
    }

    /** Those of the time when the node had applied exactly so much. */
    Optional<Signal.Figures> at(long appliedIndex) {
        return all.stream()
                .filter(one -> one.figures().getAppliedIndex() == appliedIndex)
                .findAny();
    }
}
