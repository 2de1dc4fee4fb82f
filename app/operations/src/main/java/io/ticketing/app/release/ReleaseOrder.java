package io.ticketing.app.release;

import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An operator's order to release locks that somebody else holds.
 *
 * @param locks at least one; {@link Releaser} refuses more than {@link #MAX_LOCKS}
 * @param reason for the audit file; may be empty
 * @param confirmation what the operator typed when a production server required it; otherwise empty
 */
public record ReleaseOrder(List<SeenLock> locks, String reason, String confirmation) {
    /** A person can no longer check a longer list, and its audit lines would exceed what the console reads back. */
    public static final int MAX_LOCKS = 20_000;

    /** @throws IllegalArgumentException if there is no lock */
    public ReleaseOrder {
        locks = List.copyOf(locks);
        if (locks.isEmpty()) {
            throw new IllegalArgumentException("An order needs at least one lock.");
        }
    }

    /** What a production server requires the operator to type: the key of a single lock, or the number of several. */
    public static String confirmationOf(List<SeenLock> locks) {
        return locks.size() == 1 ? KeyText.escaped(locks.getFirst().key()) : Integer.toString(locks.size());
    }

    /** Whether the operator typed what {@link #confirmationOf} asks for. A key may also be typed without escapes. */
    public boolean isConfirmed() {
        return confirmation.equals(confirmationOf(locks))
                || (locks.size() == 1
                        && confirmation.equals(locks.getFirst().key().text()));
    }

    /** Why so many locks cannot be released at once, or empty if they can. */
    public static Optional<Problem> whyTooMany(int locks) {
        return locks > MAX_LOCKS ? Optional.of(AppProblem.of("release.limit", locks, MAX_LOCKS)) : Optional.empty();
    }

    /** A running request for each lock, numbered from this id on. */
    public List<RequestEntry> requests(long firstId, long startedNanos) {
        return IntStream.range(0, locks.size())
                .mapToObj(i -> RequestEntry.release(
                        firstId + i,
                        RequestEntry.Kind.FORCE_RELEASE,
                        locks.get(i).key(),
                        locks.get(i).fencingToken(),
                        reason,
                        startedNanos))
                .toList();
    }
}
