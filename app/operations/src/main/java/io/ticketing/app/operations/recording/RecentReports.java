package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.platform.BoundedDeque;
import io.ticketing.observer.Signal;
import java.util.ArrayDeque;
import java.util.Optional;

/** The recent statistics reports of one node, oldest first. */
final class RecentReports {
    /** The same number of reports that the console keeps for comparing checksums between nodes. */
    private static final int KEPT = 256;
    /** The interval over which rates are computed. */
    private static final long RATE_NANOS = 1_000_000_000L;

    private final ArrayDeque<Signal.Figures> all = new BoundedDeque<>(KEPT);

    void add(Signal.Figures next) {
        all.addLast(next);
    }

    void clear() {
        all.clear();
    }

    /**
     * Returns the newest statistics report that is at least a second older than the last one, so that rates can be
     * computed from the two, provided that the node had the same role in both.
     */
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

    /** Returns a report with exactly this applied index, if there is one. */
    Optional<Signal.Figures> at(long appliedIndex) {
        return all.stream()
                .filter(one -> one.figures().getAppliedIndex() == appliedIndex)
                .findAny();
    }
}
