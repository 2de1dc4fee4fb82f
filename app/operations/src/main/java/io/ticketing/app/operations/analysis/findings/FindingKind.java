package io.ticketing.app.operations.analysis.findings;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The kinds of problem that the diagnosis detects. Their order is the table of precedence, with the narrowest cause first. An
 * earlier kind claims harm before a later one can, and replaces a later finding that was only its first sign.
 */
public enum FindingKind {
    /** A single server or a leader answers its observers, but serves no client. */
    STALLED,
    /** This program cannot reach the server, the leader or a node. */
    UNREACHABLE,
    /** A cluster has no leader. */
    NO_LEADER,
    /** A node of a cluster is down or cut off from the leader. */
    NODE_DOWN,
    /** Two nodes have applied the same log entries but have different states. */
    REPLICAS_DIFFER,
    /** A single server has restarted and lost its locks, or waits after a crash. */
    RESTART,
    /** The operator holds a key in this console while other clients want it. Only that console can tell. */
    OWN_LOCK,
    /** A grant's reply never reached its client. */
    ORPHANED_GRANT,
    /** Clients wait for each other, or a client waits for itself. */
    DEADLOCK,
    /** Holders keep working after their lease has ended or was released by force, or come close to its end. */
    LEASE_OVERRUN,
    /** Locks that others wait for end by their leases, again and again. */
    UNRELEASED_LOCKS,
    /** A client has disconnected and still holds keys. */
    DEAD_HOLDER,
    /** The disk of a server or a node takes long to flush. */
    SLOW_DISK,
    /** One client holds keys far longer than the others, which wait for it. */
    SLOW_CLIENT,
    /** Holds take longer than they used to, for all clients. */
    SLOWDOWN,
    /** One grant lasts far longer than usual while other clients want its key. */
    HANGING_HOLDER,
    /** The number of held keys that match one pattern, such as {@code user:*}, keeps growing. */
    LEAK,
    /** A server limit has been reached or is almost reached. */
    CAPACITY,
    /** The server keeps refusing connections. */
    REFUSED_CONNECTIONS,
    /** Holders take turns, but the queue never empties. */
    HOT_KEY,
    /** A client retries repeatedly and never gets a key, while other clients do get it. */
    STARVATION,
    /** Steady traffic has stopped or multiplied. */
    TRAFFIC_CHANGE,
    /** Clients are harmed, and no other finding explains why. */
    DEGRADED,
    /** An alarm threshold, such as {@code waiters>10}, is exceeded, and no finding at least as severe explains why. */
    THRESHOLD;

    /** Returns the name that scripts match on, such as {@code hot-key}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether this kind is found from the keys and lock events. While none arrive, its findings stay unchanged. */
    public boolean needsKeys() {
        return !isAboutNodes() && this != REFUSED_CONNECTIONS;
    }

    /** Returns whether this kind is found from the nodes' present state alone, so that late events do not delay it. */
    public boolean isAboutNodes() {
        return this == NO_LEADER
                || this == NODE_DOWN
                || this == REPLICAS_DIFFER
                || this == STALLED
                || this == UNREACHABLE;
    }

    /**
     * Returns whether this kind depends on what is usual for a key or a client. It is not looked for while the history is
     * loading, because that may show a long hold to be a leader's, or a dead holder's key to be meant to stay.
     */
    public boolean needsHistory() {
        return needsKeys()
                && !Set.of(CAPACITY, DEADLOCK, OWN_LOCK, RESTART, SLOW_DISK).contains(this);
    }

    /** Returns whether a monitor's finding of this kind says something to another reader that reaches the leader now. */
    public boolean holdsForOtherReaders() {
        return !Set.of(UNREACHABLE, NO_LEADER, OWN_LOCK, THRESHOLD).contains(this);
    }

    /** Does the same for a finding that has ended. A lost leader that has come back is the past of every reader. */
    public boolean endsForOtherReaders() {
        return holdsForOtherReaders() || this == NO_LEADER;
    }

    /** Returns whether this kind can be found from what a relay sees, which includes neither Raft nor the server's limits. */
    public boolean isSeenThroughRelay() {
        return !Set.of(CAPACITY, NO_LEADER, ORPHANED_GRANT, REPLICAS_DIFFER, RESTART, SLOW_DISK, STALLED)
                .contains(this);
    }

    /**
     * Returns how long a finding stays active after its check has stopped reporting it. That bridges the moments in which
     * a queue dips, or in which clients time out and deadlock again.
     */
    public long lingerNanos() {
        return TimeUnit.SECONDS.toNanos(1)
                * switch (this) {
                    case DEADLOCK -> 2;
                    case CAPACITY, SLOW_DISK, STARVATION -> 5;
                    case HOT_KEY, LEAK -> 10;
                    case DEGRADED, SLOW_CLIENT, SLOWDOWN -> 15;
                    default -> 0;
                };
    }

    /** Returns whether such a finding is read from sums over seconds or minutes, so that no event gives its times. */
    public boolean isEstimated() {
        return Set.of(SLOW_DISK, SLOW_CLIENT, SLOWDOWN, LEAK, HOT_KEY, TRAFFIC_CHANGE, DEGRADED)
                .contains(this);
    }

    /** Returns whether the clients of such a finding are at fault, and not merely involved. */
    public boolean blamesItsClients() {
        return Set.of(HANGING_HOLDER, LEASE_OVERRUN, DEAD_HOLDER, LEAK, DEADLOCK, SLOW_CLIENT, UNRELEASED_LOCKS)
                .contains(this);
    }

    /** Returns whether a finding of this kind can be the reason why requests wait or fail. */
    public boolean explainsHarm() {
        // A leak makes requests fail only once it reaches a limit, which is a finding of its own.
        return (blamesItsClients() && this != LEAK)
                || Set.of(ORPHANED_GRANT, SLOW_DISK, SLOWDOWN, CAPACITY, HOT_KEY, STARVATION)
                        .contains(this);
    }

    /** Returns whether another cause can look like this kind at first. An overrun is seen in late releases, and never guessed. */
    public boolean mayBeFirstSign() {
        return this == DEGRADED || (explainsHarm() && this != LEASE_OVERRUN);
    }
}
