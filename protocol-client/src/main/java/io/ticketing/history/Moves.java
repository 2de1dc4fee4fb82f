package io.ticketing.history;

import io.ticketing.history.Move.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Converts operations to the steps ("moves") that the linearizability search must put in order, sorted by call time. It
 * omits operations that fit into any order: timed-out and busy acquires, requests that had no effect, acquires with an
 * unknown outcome (which need not have happened), and releases of tokens that no recorded grant has. A release with an
 * unknown outcome becomes part of the grant that it may have ended.
 */
final class Moves {
    private Moves() {}

    static List<Move> of(Collection<Operation> operations) {
        OperationIndex index = new OperationIndex(operations);
        Map<Long, Integer> ranks = ranks(index);
        List<Move> moves = new ArrayList<>();
        for (RecordedGrant grant : index.grants()) {
            int rank = ranks.getOrDefault(grant.token(), 0);
            moves.add(new Move(Kind.BEGIN, grant.acquire(), grant.token(), rank, grant.doubtfulFrom()));
        }
        for (Operation operation : operations) {
            if (operation.request() instanceof Request.Release release && ranks.containsKey(release.fencingToken())) {
                kindOfRelease(operation.outcome())
                        .ifPresent(kind -> moves.add(new Move(kind, operation, release.fencingToken(), 0, 0)));
            }
        }
        moves.sort(Comparator.comparingLong(Move::callNanos));
        return moves;
    }

    private static Optional<Kind> kindOfRelease(Outcome outcome) {
        return switch (outcome.type()) {
            case RELEASED -> Optional.of(Kind.END);
            case NOT_CURRENT -> Optional.of(Kind.REFUSED);
            case GRANTED, TIMED_OUT, BUSY, NOTHING_DONE, UNKNOWN -> Optional.empty();
        };
    }

    private static Map<Long, Integer> ranks(OperationIndex index) {
        Map<Long, Integer> ranks = new HashMap<>();
        index.grants().stream()
                .map(RecordedGrant::token)
                .sorted(Long::compareUnsigned)
                .forEach(token -> ranks.put(token, ranks.size()));
        return ranks;
    }
}
