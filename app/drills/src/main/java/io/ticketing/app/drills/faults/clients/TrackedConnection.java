package io.ticketing.app.drills.faults.clients;

import io.ticketing.server.relay.RelayedConnection;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** The state of one connection through the relay. The lock of {@link ClientTraffic} guards it. */
final class TrackedConnection {
    final RelayedConnection relayed;
    final AwaitedReplies replies;
    /** The unreleased holds that were granted on this connection. */
    final Set<Span.Holding> holds = new HashSet<>();

    Optional<TrackedProcess> process = Optional.empty();
    OptionalLong closedNanos = OptionalLong.empty();
    boolean hasAcquired;
    /** The client whose lock was last released on this connection. */
    Optional<TrackedClient> releasedFor = Optional.empty();
    /** Empty at least until the lookup of the process has ended. */
    Optional<TrackedClient> client = Optional.empty();
    /** Whether the lookup has ended without finding a process. */
    boolean anonymous;
    /** Whether it closed before the lookup had ended. */
    boolean wasBrief;
    /** Whether a node or a fault has decided an acquire. A redirect or a lost leadership decides nothing. */
    boolean served;

    /** What happened before the client was known. */
    private final ExperienceTally early = new ExperienceTally();

    private boolean isBroken;
    private boolean isCut;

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
        isCut = true;
        replies.deliverUntil(atNanos);
        if (!replies.isEmpty() || holds.stream().anyMatch(hold -> hold.isHeldAt(atNanos))) {
            broke(tally(), atNanos);
        }
    }

    void broke(ExperienceTally victim, long atNanos) {
        isCut = true;
        if (!isBroken) {
            isBroken = true;
            victim.suffered(Hardship.BROKEN_CONNECTION, atNanos);
        }
    }

    boolean isOpen() {
        return closedNanos.isEmpty();
    }

    void closed(long atNanos) {
        closedNanos = OptionalLong.of(atNanos);
        process.ifPresent(owner -> owner.closedConnection(atNanos));
        replies.abandon(atNanos);
        // A node that is being killed may still reply, so the cut counts from here.
        if (isCut) {
            tally().cut(atNanos);
        }
    }

    OptionalInt clientId() {
        return client.stream().mapToInt(TrackedClient::id).findFirst();
    }

    boolean sharesProcessWith(TrackedConnection other) {
        return equals(other) || (process.isPresent() && process.equals(other.process));
    }

    boolean belongsTo(int id) {
        return client.isPresent() && client.get().id() == id;
    }
}
