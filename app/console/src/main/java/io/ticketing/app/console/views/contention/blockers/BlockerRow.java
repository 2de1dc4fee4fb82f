package io.ticketing.app.console.views.contention.blockers;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.statistics.blocking.Blocker;
import io.ticketing.app.operations.state.UndatedWaits;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * An immutable table row in the tree that shows one blocker and the clients that it blocks, called victims. Times come
 * from the local monotonic clock.
 *
 * @param depth the depth in the tree; 0 for the blocker itself
 * @param snapshot the blocked client in a victim's row; otherwise the client that holds or has reserved the key
 * @param key the key being waited for; in the blocker's own row, the key with the most waiting
 * @param waiting the number of waiting requests
 */
record BlockerRow(
        Kind kind,
        int depth,
        Blocker blocker,
        ClientSnapshot snapshot,
        Key key,
        int waiting,
        long causedNanos,
        long sinceNanos) {
    enum Kind {
        HOLDER,
        /**
         * A key whose queue never empties while its holders take turns. Such a key is the root of a tree, instead of a
         * holder.
         */
        CONVOY,
        KEY,
        VICTIM,
        /** The waiters of a key that have no row of their own. */
        UNLISTED
    }

    static BlockerRow of(Blocker blocker) {
        return new BlockerRow(
                blocker.convoy().isPresent() ? Kind.CONVOY : Kind.HOLDER,
                0,
                blocker,
                blocker.client(),
                blocker.keys().getFirst().key(),
                blocker.direct(),
                blocker.causedNanos(),
                blocker.sinceNanos());
    }

    /** Returns the table row of a blocker, followed by all rows in the tree below it. */
    static List<BlockerRow> treeOf(Blocker blocker) {
        List<BlockerRow> rows = new ArrayList<>();
        of(blocker).addWith(blocker.keys(), rows);
        return rows;
    }

    /**
     * Appends this row and its descendants. Waiting clients that block others in turn come first, so that a long queue
     * does not hide them.
     */
    private void addWith(List<Blocker.BlockedKey> keys, List<BlockerRow> rows) {
        rows.add(this);
        for (Blocker.BlockedKey blocked : keys) {
            rows.add(new BlockerRow(
                    Kind.KEY,
                    depth + 1,
                    blocker,
                    snapshot,
                    blocked.key(),
                    blocked.waiting(),
                    blocked.causedNanos(),
                    blocked.sinceNanos()));
            blocked.victims().stream()
                    .sorted(Comparator.comparing(client -> client.keys().isEmpty()))
                    .forEachOrdered(victim -> below(blocked, victim).addWith(victim.keys(), rows));
            if (blocked.unlisted() > 0) {
                rows.add(new BlockerRow(
                        Kind.UNLISTED, depth + 2, blocker, snapshot, blocked.key(), blocked.unlisted(), 0, 0));
            }
        }
    }

    private BlockerRow below(Blocker.BlockedKey blocked, Blocker.BlockedClient client) {
        return new BlockerRow(
                Kind.VICTIM,
                depth + 2,
                blocker,
                client.client(),
                blocked.key(),
                client.requests(),
                client.waitedNanos(),
                client.sinceNanos());
    }

    /** Returns whether this row is the root of its tree, which shows the holder or key that causes the waiting. */
    boolean isRoot() {
        return depth == 0;
    }

    /**
     * Returns whether this row's client is merely the current holder in a convoy. Such a holder must not be named as
     * the cause of the waiting.
     */
    boolean isConvoyHolder() {
        return blocker.convoy().isPresent() && snapshot.equals(blocker.client()) && kind != Kind.VICTIM;
    }

    boolean isLowerBound(UndatedWaits undated) {
        return kind != Kind.UNLISTED && undated.isLowerBound(List.of(key), sinceNanos);
    }

    /** Returns the finding about this row's holder or key. A waiting client is a victim, and has none. */
    Optional<Finding> findingIn(Diagnosis diagnosis) {
        return switch (kind) {
            case HOLDER ->
                blocker.keys().stream()
                        .flatMap(blocked -> diagnosis.aboutHolder(snapshot, blocked.key()).stream())
                        .min(Finding.BY_IMPORTANCE);
            case CONVOY, KEY -> diagnosis.about(new Subject.OfKey(key));
            case VICTIM, UNLISTED -> Optional.empty();
        };
    }

    boolean hasWarningIn(Diagnosis diagnosis) {
        return findingIn(diagnosis)
                .filter(found -> found.severity().isAtLeast(Severity.WARNING))
                .isPresent();
    }

    /** Returns the key or client that this row is about. */
    Subject subject() {
        return kind == Kind.HOLDER || kind == Kind.VICTIM ? snapshot.details() : new Subject.OfKey(key);
    }

    boolean isHolder() {
        return kind == Kind.HOLDER;
    }

    /** Returns a value that identifies this row across updates. */
    Object identity() {
        Subject root = blocker.client().subject();
        return isRoot() ? root : List.of(root, kind, key, snapshot.subject());
    }
}
