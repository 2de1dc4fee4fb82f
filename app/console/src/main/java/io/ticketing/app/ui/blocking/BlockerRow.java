package io.ticketing.app.ui.blocking;

import io.ticketing.app.insight.blocking.Blocker;
import io.ticketing.app.insight.client.Party;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A line of the tree of a blocker. Instants are local monotonic. Immutable.
 *
 * @param depth 0 for the blocker itself
 * @param party the victim; in other lines who holds or has reserved the key
 * @param key that is waited for; of the blocker its worst
 * @param waiting requests
 */
record BlockerRow(
        Kind kind, int depth, Blocker blocker, Party party, Key key, int waiting, long causedNanos, long sinceNanos) {
    enum Kind {
        HOLDER,
        /** A key whose holders take turns. It stands in the place of a holder. */
        CONVOY,
        KEY,
        VICTIM,
        /** The waiters of a key that have no line of their own. */
        UNLISTED
    }

    static BlockerRow of(Blocker blocker) {
        return new BlockerRow(
                blocker.convoy().isPresent() ? Kind.CONVOY : Kind.HOLDER,
                0,
                blocker,
                blocker.party(),
                blocker.keys().getFirst().key(),
                blocker.direct(),
                blocker.causedNanos(),
                blocker.sinceNanos());
    }

    /** The blocker's line and all below it. */
    static List<BlockerRow> treeOf(Blocker blocker) {
        List<BlockerRow> rows = new ArrayList<>();
        of(blocker).addWith(blocker.keys(), rows);
        return rows;
    }

    /** Victims that block others come first, or a long queue would hide them. */
    private void addWith(List<Blocker.BlockedKey> keys, List<BlockerRow> rows) {
        rows.add(this);
        for (Blocker.BlockedKey blocked : keys) {
            rows.add(new BlockerRow(
                    Kind.KEY,
                    depth + 1,
                    blocker,
                    party,
                    blocked.key(),
                    blocked.waiting(),
                    blocked.causedNanos(),
                    blocked.sinceNanos()));
            blocked.victims().stream()
                    .sorted(Comparator.comparing(victim -> victim.keys().isEmpty()))
                    .forEachOrdered(victim -> below(blocked, victim).addWith(victim.keys(), rows));
            if (blocked.unlisted() > 0) {
                rows.add(new BlockerRow(
                        Kind.UNLISTED, depth + 2, blocker, party, blocked.key(), blocked.unlisted(), 0, 0));
            }
        }
    }

    private BlockerRow below(Blocker.BlockedKey blocked, Blocker.Victim victim) {
        return new BlockerRow(
                Kind.VICTIM,
                depth + 2,
                blocker,
                victim.party(),
                blocked.key(),
                victim.requests(),
                victim.waitedNanos(),
                victim.sinceNanos());
    }

    /** Returns whether this is the blocker's own line. */
    boolean isRoot() {
        return depth == 0;
    }

    /** Returns whether the party is only the holder of the moment in a convoy, which must not be named as the cause. */
    boolean isOfPassingHolder() {
        return blocker.convoy().isPresent() && party.equals(blocker.party()) && kind != Kind.VICTIM;
    }

    boolean isHolder() {
        return kind == Kind.HOLDER;
    }

    /** The same for as long as it stands for the same thing. */
    Object identity() {
        Subject root = blocker.party().subject();
        return isRoot() ? root : List.of(root, kind, key, party.subject());
    }
}
