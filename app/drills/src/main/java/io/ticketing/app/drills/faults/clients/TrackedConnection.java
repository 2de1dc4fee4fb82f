package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** The state of one connection through the relay. The lock of {@link ClientTraffic} guards it. */
final class TrackedConnection {
    final RelayedConnection relayed;
    final AwaitedReplies replies;
    /** The unreleased holds that were granted on this connection. */
    final Set<Span.Holding> holds = new HashSet<>();

    /** Empty until the lookup of the process has ended. */
    Optional<TrackedClient> client = Optional.empty();
    /** Whether the lookup has ended without finding a process. */
    boolean anonymous;
    /** Whether a node has decided an acquire, rather than only redirected it or lost its leadership. */
    boolean served;

    /** What happened before the client was known. */
    private final ExperienceTally early = new ExperienceTally();

    private boolean isBroken;

    TrackedConnection(RelayedConnection relayed, long openedNanos) {
        this.relayed = relayed;
        this.replies = new AwaitedReplies(openedNanos);
        early.connected(relayed.node());
    }

    void join(TrackedClient owner) {
        client = Optional.of(owner);
        owner.tally.add(early);
    }

    ExperienceTally tally() {
        return client.map(known -> known.tally).orElse(early);
    }

    /** Records a cut by a fault. The relay does not say which side closed any other connection. */
    void cut(long atNanos) {
        replies.deliverUntil(atNanos);
        if (!replies.isEmpty() || holds.stream().anyMatch(hold -> hold.isHeldAt(atNanos))) {
            broke(tally(), atNanos);
        }
    }

    void broke(ExperienceTally victim, long atNanos) {
        if (!isBroken) {
            isBroken = true;
            victim.suffered(Hardship.BROKEN_CONNECTION, atNanos);
        }
    }

    void closed(long atNanos) {
        replies.abandon(atNanos);
        holds.forEach(hold -> hold.wasCutOff = hold.isHeldAt(atNanos));
    }

    OptionalInt clientId() {
        return client.stream().mapToInt(TrackedClient::id).findFirst();
    }

    boolean belongsTo(int id) {
        return client.isPresent() && client.get().id() == id;
    }
}
