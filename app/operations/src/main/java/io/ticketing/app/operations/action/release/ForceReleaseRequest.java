package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * An operator's request to force-release locks that other clients hold.
 *
 * @param locks at least one lock; {@link ForceReleaser} refuses more than {@link #MAX_LOCKS}
 * @param reason the reason for the audit file and the journal; may be empty
 * @param confirmation the text that the operator typed to confirm a release on a production server, and otherwise empty
 */
public record ForceReleaseRequest(List<SeenLock> locks, String reason, String confirmation) {
    /**
     * The maximum number of locks in one request. A person cannot review a longer list, and its audit lines would
     * exceed the number that the console reads back.
     */
    public static final int MAX_LOCKS = 20_000;

    /**
     * Creates a request.
     *
     * @throws IllegalArgumentException if the list of locks is empty
     */
    public ForceReleaseRequest {
        locks = List.copyOf(locks);
        if (locks.isEmpty()) {
            throw new IllegalArgumentException("A force release needs at least one lock.");
        }
    }

    /**
     * Returns the text that the operator must type on a production server: the key for a single lock, or the number of
     * locks for several.
     */
    public static String confirmationOf(List<SeenLock> locks) {
        return locks.size() == 1 ? KeyText.escaped(locks.getFirst().key()) : Integer.toString(locks.size());
    }

    /**
     * Returns whether the operator typed the text from {@link #confirmationOf}. A key may also be typed without
     * escapes, or with an escape for any of its letters.
     */
    public boolean isConfirmed() {
        return confirmation.equals(confirmationOf(locks))
                || (locks.size() == 1
                        && (confirmation.equals(locks.getFirst().key().text())
                                || KeyText.ofField(confirmation)
                                        .equals(locks.getFirst().key().text())));
    }

    /** Returns an error message if this number of locks is more than one force release may contain. */
    public static Optional<Problem> checkLimit(int locks) {
        return locks > MAX_LOCKS ? Optional.of(AppProblem.of("release.limit", locks, MAX_LOCKS)) : Optional.empty();
    }

    /**
     * Returns an entry for the console's list of requests for each lock, still without an outcome, with consecutive ids
     * from {@code firstId}.
     */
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
