package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds each grant against the queue: on the release path the head is next, on the expiry path anybody may be. Source:
 * {@code docs/matrix.md}. Only waits that were seen from their beginning without a gap can accuse.
 */
final class Fairness {
    private static final int KEPT = 100;

    private final ArrayDeque<Overtaking> newest = new ArrayDeque<>();
    private long errors;
    private long checked;
    private long unchecked;
    private long overtakenByExpiry;

    /**
     * Looks at a grant before its own wait leaves the queue.
     *
     * @param own the wait that it ends; null for a grant at once, or when its beginning was not seen
     */
    void granted(ObservedEvent grant, @Nullable Wait own, Queues queues) {
        if (grant.row() == MatrixRow.A4 && own == null) {
            unchecked++;
            return;
        }
        checked++;
        for (Key key : grant.keys()) {
            List<Wait> ahead = queues.of(new Subject.OfKey(key)).stream()
                    .takeWhile(wait -> wait != own)
                    .filter(Wait::isCertain)
                    .toList();
            judge(grant, own, key, ahead);
        }
    }

    private void judge(ObservedEvent grant, @Nullable Wait own, Key key, List<Wait> overtaken) {
        if (isByExpiry(grant)) {
            overtakenByExpiry += overtaken.size();
        } else if (!overtaken.isEmpty()) {
            errors++;
            newest.addFirst(error(grant, own, key, overtaken.getFirst()));
            if (newest.size() > KEPT) {
                newest.removeLast();
            }
        }
    }

    private static boolean isByExpiry(ObservedEvent grant) {
        return grant.row() == MatrixRow.A2 || grant.cause() == MatrixRow.EXPIRY;
    }

    private static Overtaking error(ObservedEvent grant, @Nullable Wait own, Key key, Wait overtaken) {
        return new Overtaking(
                key,
                overtaken,
                grant.sequence(),
                grant.owner(),
                grant.address(),
                grant.fencingToken(),
                own == null ? 0 : own.sequence(),
                grant.cause() == null ? MatrixRow.A1 : grant.cause(),
                grant.wallMillis());
    }

    FairnessReport report() {
        return new FairnessReport(List.copyOf(newest), errors, checked, unchecked, overtakenByExpiry);
    }
}
