package io.ticketing.history;

import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that an acquire times out only while another acquire may hold the key or wait for it. That other acquire may
 * do so from its call until it returns without a grant, or until its grant has certainly ended. An acquire with an
 * unknown outcome may do so forever.
 */
final class TimeoutRules {
    private final OperationIndex index;
    private final Map<Long, RecordedGrant> grants = new HashMap<>();
    private final Map<Long, Long> goneFrom = new HashMap<>();

    TimeoutRules(OperationIndex index) {
        this.index = index;
        index.grants().forEach(grant -> grants.put(grant.acquire().id(), grant));
    }

    List<Violation> violations() {
        List<Violation> found = new ArrayList<>();
        for (Operation refused : index.timedOut()) {
            if (refused.request().keys().keys().stream().noneMatch(key -> isAnybodyAt(key, refused))) {
                found.add(violation(refused));
            }
        }
        return found;
    }

    private boolean isAnybodyAt(Key key, Operation refused) {
        return index.acquiresOf(key).stream()
                .anyMatch(other -> other.id() != refused.id()
                        && other.callNanos() <= refused.returnNanos()
                        && goneFrom.computeIfAbsent(other.id(), ignored -> goneFrom(other)) >= refused.callNanos());
    }

    private long goneFrom(Operation acquire) {
        RecordedGrant grant = grants.get(acquire.id());
        if (grant == null) {
            return acquire.isUnknown() ? Operation.OPEN : acquire.returnNanos();
        }
        return end(grant).map(Operation::returnNanos).orElse(Operation.OPEN);
    }

    /** Returns the first operation whose return proves that the grant has ended. */
    private Optional<Operation> end(RecordedGrant grant) {
        List<Operation> ends = new ArrayList<>(grant.released());
        index.releases(grant.token(), grant.keys(), Outcome.NotCurrent.class).stream()
                .filter(grant.acquire()::isBefore)
                .forEach(ends::add);
        return ends.stream().min(Comparator.comparingLong(Operation::returnNanos));
    }

    /**
     * Creates the violation for an acquire that timed out although the key was free. The evidence includes the key's
     * last grant and the operation that ended that grant, if they exist.
     */
    private Violation violation(Operation refused) {
        List<Operation> evidence = new ArrayList<>(List.of(refused));
        lastHolder(refused).ifPresent(grant -> {
            evidence.add(grant.acquire());
            end(grant).ifPresent(evidence::add);
        });
        return new Violation(
                Rule.HELD_BY_NOBODY,
                Problem.of(
                        "check.unheld", OperationText.describe(refused.request().keys())),
                evidence);
    }

    private Optional<RecordedGrant> lastHolder(Operation refused) {
        return refused.request().keys().keys().stream()
                .flatMap(key -> index.acquiresOf(key).stream())
                .filter(acquire -> acquire.isBefore(refused))
                .flatMap(acquire -> Optional.ofNullable(grants.get(acquire.id())).stream())
                .max(Comparator.comparing(RecordedGrant::token, Long::compareUnsigned));
    }
}
