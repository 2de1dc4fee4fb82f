package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.OperationText;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Checks that grants do not reach their clients after their lease, over all the histories of one run. */
final class LateGrants {
    private static final long ONE_WRITE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final int PAUSES_PER_EXCUSE = 5;

    /** The first grant of each write that arrived late. */
    private final List<Operation> lateWrites = new ArrayList<>();

    private int pausesInMemory;

    /** A server that answers from memory spends much of its time in writes, so a share of its pauses must hit one. */
    void onPauseOfServerInMemory() {
        pausesInMemory++;
    }

    /**
     * Fails if too many writes have arrived late. One in a run is excused, because a pause can hit the microseconds between
     * a server's last look at the clock and its socket.
     */
    void check(History history) {
        for (Operation grant : in(history)) {
            System.out.println("This grant arrived after its lease: " + OperationText.line(grant, grant.callNanos()));
            if (lateWrites.isEmpty()
                    || grant.returnNanos() - lateWrites.getLast().returnNanos() > ONE_WRITE_NANOS) {
                lateWrites.add(grant);
            }
        }
        assertThat(lateWrites)
                .as("grants that arrived after their lease")
                .hasSizeLessThanOrEqualTo(1 + pausesInMemory / PAUSES_PER_EXCUSE);
    }

    /**
     * Returns the grants that had demonstrably ended within a quarter of their lease after they arrived: the first release
     * that can have had an effect was answered with "not current" by then.
     */
    static List<Operation> in(History history) {
        Map<Long, Operation> firstReleases = new HashMap<>();
        for (Operation each : history.operations()) {
            if (each.request() instanceof Request.Release(var _, long token)
                    && !(each.outcome() instanceof Outcome.NothingDone)) {
                firstReleases.merge(token, each, (one, other) -> one.callNanos() < other.callNanos() ? one : other);
            }
        }
        return history.operations().stream()
                .filter(grant -> grant.outcome() instanceof Outcome.Granted(long token)
                        && provesLate(firstReleases.get(token), grant))
                .sorted(Comparator.comparingLong(Operation::returnNanos))
                .toList();
    }

    private static boolean provesLate(Operation release, Operation grant) {
        return release != null
                && release.outcome() instanceof Outcome.NotCurrent
                && grant.request() instanceof Request.Acquire acquire
                && release.returnNanos() - grant.returnNanos() < acquire.leaseNanos() / 4;
    }
}
