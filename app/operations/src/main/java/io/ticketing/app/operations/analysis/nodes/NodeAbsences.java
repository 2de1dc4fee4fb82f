package io.ticketing.app.operations.analysis.nodes;

import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.ServerFacts;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Defines when a node is absent. There are two witnesses, because this program may be cut off from a healthy node: a
 * node is <em>unseen</em> while it does not answer this program, and <em>missed</em> while it does not answer its leader.
 * The finding {@code node-down} reports missed nodes, and the alarm of that name reports unseen ones.
 *
 * <p>Times are from the local monotonic clock. This class is not thread-safe.
 */
public final class NodeAbsences {
    /** A node may be absent for this long without being reported. A reconnect takes less time. */
    public static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A running observer notices a silence sooner than this after its last update. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A running observer reports each attempt to connect, and one attempt takes less time than this. */
    private static final long SLEEP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Map<HostPort, Unseen> unseen = new HashMap<>();
    private final Map<HostPort, Long> missedSinceNanos = new HashMap<>();
    private Nodes nodes = Nodes.NONE;
    private Optional<NodeState> leader = Optional.empty();
    private long updatedNanos;
    private long resumedNanos = Long.MIN_VALUE;
    private long wokeNanos = Long.MIN_VALUE;
    private long withoutLeaderNanos = Long.MAX_VALUE;

    /**
     * A period in which a node does not answer this program.
     *
     * @param reason the connection's error; empty if the node is silent or the first attempt is still running
     */
    public record Unseen(long sinceNanos, Optional<Problem> reason) {}

    /** Call this method whenever the nodes have changed or time has passed. */
    public void update(Nodes next, long nowNanos) {
        if (nodes.all().isEmpty()) {
            // A replay that begins again may do so at an instant before the last pause.
            resumedNanos = Long.MIN_VALUE;
            wokeNanos = Long.MIN_VALUE;
        } else {
            notePause(nowNanos - updatedNanos, nowNanos);
        }
        nodes = next;
        updatedNanos = nowNanos;
        leader = next.leader().filter(node -> next.isCluster() && node.facts().statisticsNanos() >= wokeNanos);
        unseen.keySet().removeIf(id -> next.node(id).isEmpty());
        missedSinceNanos.keySet().removeIf(id -> next.node(id).isEmpty());
        for (NodeState node : next.all()) {
            if (node.isLive() || node.lacksHistory() || next.awaitsLogin(node)) {
                unseen.remove(node.id());
            } else {
                unseen.compute(node.id(), (_, before) -> stillUnseen(node.link(), before, nowNanos));
            }
            findMissed(node, nowNanos)
                    .ifPresentOrElse(
                            sinceNanos -> missedSinceNanos.merge(node.id(), sinceNanos, Math::min),
                            () -> missedSinceNanos.remove(node.id()));
        }
        // A leader that the others name may have served its clients without keeping a history.
        boolean isWithoutLeader = !next.awaitsLogin()
                && next.link() instanceof Link.NoLeader none
                && (none.claimed().isEmpty() || next.all().stream().noneMatch(NodeState::lacksHistory));
        withoutLeaderNanos = isWithoutLeader ? Math.min(withoutLeaderNanos, nowNanos) : Long.MAX_VALUE;
    }

    /**
     * The monotonic clock may run on while this program stands still, as in a sleep on Windows or after SIGSTOP. Nothing
     * is known about that time. A replay has no updates during an attempt to connect either, so only a longer pause ends
     * the absences from before it.
     */
    private void notePause(long pauseNanos, long nowNanos) {
        if (pauseNanos > PAUSE_NANOS) {
            resumedNanos = nowNanos;
        }
        if (pauseNanos > SLEEP_NANOS) {
            wokeNanos = nowNanos;
            // A node that has refused this program is not tried again, so no update was to be expected.
            unseen.keySet()
                    .removeIf(id -> nodes.node(id).filter(NodeState::isRefused).isEmpty());
            missedSinceNanos.clear();
            withoutLeaderNanos = Long.MAX_VALUE;
        }
    }

    private Unseen stillUnseen(Link link, @Nullable Unseen before, long nowNanos) {
        long sinceNanos = before == null ? nowNanos : before.sinceNanos();
        return switch (link) {
            case Link.Lost lost -> new Unseen(sinceNanos, Optional.of(lost.reason()));
            case Link.Refused refused -> new Unseen(sinceNanos, Optional.of(refused.problem()));
            case Link.Silent silent ->
                new Unseen(Math.min(sinceNanos, Math.max(resumedNanos, silent.lastFrameNanos())), Optional.empty());
            case Link.None _, Link.Connecting _, Link.Live _, Link.Reading _, Link.NoLeader _ ->
                before == null ? new Unseen(sinceNanos, Optional.empty()) : before;
        };
    }

    /** A leader's report stays valid after that leader has gone, until somebody hears from the node again. */
    private OptionalLong findMissed(NodeState node, long nowNanos) {
        if (nodes.isRelay()) {
            return node.isUnreachableForRelay()
                    ? OptionalLong.of(nodes.isCluster() ? nowNanos : node.claimedSinceNanos())
                    : OptionalLong.empty();
        }
        if (isMissed(node) && !node.isLive() && lastReplyNanos(node).isEmpty() && !isClaimedLeader(node)) {
            return missedSince(node);
        }
        if (leader.isEmpty()) {
            return OptionalLong.empty();
        }
        long unseenNanos = unseen(node).map(Unseen::sinceNanos).orElse(nowNanos);
        OptionalLong contact = reportedContactNanos(node);
        if (contact.isEmpty()) {
            return nowNanos - unseenNanos >= GRACE_NANOS ? OptionalLong.of(unseenNanos) : OptionalLong.empty();
        }
        if (leader.get().facts().statisticsNanos() - contact.getAsLong() < GRACE_NANOS) {
            return OptionalLong.empty();
        }
        return lastReplyNanos(node).isPresent() ? contact : OptionalLong.of(Math.min(contact.getAsLong(), unseenNanos));
    }

    /**
     * Returns the period in which the node has not answered this program. It is empty while the node's keys are being
     * read, but it continues if that attempt fails too.
     */
    public Optional<Unseen> unseen(NodeState node) {
        return Optional.ofNullable(unseen.get(node.id()))
                .filter(_ -> !node.link().isReading());
    }

    /** Returns whether the node's machine refuses the connection, which is stronger evidence than silence. */
    public boolean isStopped(NodeState node) {
        return unseen(node)
                .flatMap(Unseen::reason)
                .filter(problem -> problem.code().startsWith("nobody.listens"))
                .isPresent();
    }

    public boolean isMissed(NodeState node) {
        return missedSinceNanos.containsKey(node.id());
    }

    /** Returns since when the node has not answered its leader, if that has lasted for {@link #GRACE_NANOS}. Behind a relay, it returns since when the relay is known to have failed to connect to the node. */
    public OptionalLong missedSince(NodeState node) {
        Long sinceNanos = missedSinceNanos.get(node.id());
        return sinceNanos == null ? OptionalLong.empty() : OptionalLong.of(sinceNanos);
    }

    /**
     * Returns since when an unseen node has been absent for either witness. For a time of which the node has no history,
     * only the leader can tell.
     */
    public OptionalLong absentSince(NodeState node) {
        return node.lacksHistory()
                ? missedSince(node)
                : unseen(node).stream()
                        .mapToLong(period ->
                                Math.min(period.sinceNanos(), missedSince(node).orElse(Long.MAX_VALUE)))
                        .findAny();
    }

    /** Returns whether the leader has just heard from the node, or the other nodes follow it as their leader. */
    public boolean isHeardByPeers(NodeState node) {
        return isClaimedLeader(node)
                || lastReplyNanos(node).stream()
                        // On a slow link, the leader's newest report can be old.
                        .filter(nanos -> updatedNanos - nanos < GRACE_NANOS)
                        .anyMatch(nanos -> nodes.facts().statisticsNanos() - nanos < GRACE_NANOS / 2);
    }

    private boolean isClaimedLeader(NodeState node) {
        return !node.isLive()
                && nodes.link() instanceof Link.NoLeader none
                && none.claimed().equals(node.name());
    }

    /**
     * Returns when the current leader last heard from the node, if that was after its election. An earlier instant may
     * be only the leader's start.
     */
    public OptionalLong lastReplyNanos(NodeState node) {
        return reportedContactNanos(node).stream()
                .filter(nanos -> nanos > leader.orElseThrow().claimedSinceNanos())
                .findAny();
    }

    private OptionalLong reportedContactNanos(NodeState node) {
        ServerFacts facts = leader.map(NodeState::facts).orElse(ServerFacts.NONE);
        return facts.figures().getFollowersList().stream()
                .filter(follower -> follower.getSlot() == node.slot())
                .mapToLong(follower ->
                        facts.statisticsNanos() - TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis()))
                .findFirst();
    }

    /** Returns since when nodes have answered without a leader, if that began no later than the given instant. */
    public OptionalLong withoutLeaderSince(long latestNanos) {
        return withoutLeaderNanos <= latestNanos ? OptionalLong.of(withoutLeaderNanos) : OptionalLong.empty();
    }
}
