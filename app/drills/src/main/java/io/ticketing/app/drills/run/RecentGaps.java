package io.ticketing.app.drills.run;

import io.ticketing.app.drills.results.GrantGap;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Collects the latest gaps between grants while the load runs. They have the same ends as the outage in the later
 * result, so the console shows one number for an outage from the start. This class is thread-safe.
 */
final class RecentGaps implements Consumer<Operation> {
    /** Shorter gaps are normal under a light load. */
    private static final long MIN_NANOS = 100_000_000L;

    private static final int KEPT = 100;

    private final ArrayDeque<GrantGap> gaps = new ArrayDeque<>();
    private OptionalLong lastGrantNanos = OptionalLong.empty();

    @Override
    public synchronized void accept(Operation operation) {
        if (operation.outcome() instanceof Outcome.Granted) {
            long atNanos = operation.returnNanos();
            long beforeNanos = lastGrantNanos.orElse(atNanos);
            if (atNanos - beforeNanos >= MIN_NANOS) {
                gaps.add(new GrantGap(beforeNanos, atNanos));
            }
            if (gaps.size() > KEPT) {
                gaps.removeFirst();
            }
            lastGrantNanos = OptionalLong.of(Math.max(beforeNanos, atNanos));
        }
    }

    /** Returns the gaps, oldest first. */
    synchronized List<GrantGap> all() {
        return List.copyOf(gaps);
    }
}
