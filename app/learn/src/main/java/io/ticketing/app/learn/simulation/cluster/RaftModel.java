package io.ticketing.app.learn.simulation.cluster;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.server.loop.DeadlineTimer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Raft's elections and replication for three nodes, of which any two are a majority.
 *
 * <p>Terms, the choice of an up-to-date leader, the commit by a majority and the repair of logs follow Raft. The rest is
 * simplified: messages take no time, timeouts are fixed, votes are never split, and followers learn of a commit at
 * once. Heartbeats and pre-votes have their effects, but are not shown.
 */
final class RaftModel {
    /** A real follower waits for 300 to 600 ms by default. */
    private static final long ELECTION_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    /** How long a leader goes on without a majority: twice the longest default election timeout. */
    private static final long STEP_DOWN_NANOS = TimeUnit.MILLISECONDS.toNanos(1_200);

    private final List<VirtualNode> nodes;
    private final Scheduler scheduler;
    private final NodeEvents events;
    private final DeadlineTimer electionTimer;
    private final List<DeadlineTimer> silenceTimers;

    /** Makes the first node the leader of term 1, without showing an election. */
    RaftModel(List<VirtualNode> nodes, Scheduler scheduler, NodeEvents events) {
        this.nodes = nodes;
        this.scheduler = scheduler;
        this.events = events;
        this.electionTimer = new DeadlineTimer(scheduler, scheduler::nowNanos, this::elect);
        this.silenceTimers = nodes.stream()
                .map(node -> new DeadlineTimer(scheduler, scheduler::nowNanos, () -> loseLeader(node, node.term())))
                .toList();
        nodes.getFirst().awaitLeader(1);
        takeOver(nodes.getFirst());
    }

    /** Does everything that the nodes can do without waiting, and sets their timers. */
    void settle() {
        spreadNewestTerm();
        nodes.stream().filter(VirtualNode::isLeader).forEach(this::replicate);
        setTimers();
    }

    private void spreadNewestTerm() {
        for (VirtualNode node : nodes) {
            for (VirtualNode peer : peersOf(node)) {
                if (peer.term() > node.term()) {
                    loseLeader(node, peer.term());
                }
            }
        }
    }

    private void loseLeader(VirtualNode node, long term) {
        boolean wasLeader = node.isLeader();
        node.awaitLeader(term);
        if (wasLeader) {
            events.mark(node, SceneEvent.Kind.STEPPED_DOWN);
        }
    }

    private void replicate(VirtualNode leader) {
        do {
            // A leader keeps trying to reach every node, but only its first attempt with an entry is shown.
            append(leader, leader.takeUnsentEntry() ? othersThan(leader) : laggingPeersOf(leader));
        } while (!laggingPeersOf(leader).isEmpty());
    }

    private void append(VirtualNode leader, List<VirtualNode> receivers) {
        events.requests(leader, receivers, Content.Plain.APPEND);
        storeAndCommit(leader);
        events.replies(leader, receivers, Content.Plain.APPENDED);
    }

    /** Raft commits only entries of the leader's own term by counting. A leader's last entry is always such an entry. */
    private void storeAndCommit(VirtualNode leader) {
        List<VirtualNode> followers = peersOf(leader);
        if (!followers.isEmpty()) {
            int index = leader.log().lastIndex();
            followers.forEach(follower -> follower.follow(leader));
            leader.commit(index);
            followers.forEach(follower -> follower.commit(index));
        }
    }

    private void elect() {
        List<VirtualNode> voters = majority();
        VirtualNode candidate = Collections.min(
                voters,
                Comparator.comparing(VirtualNode::log, RaftLog.UP_TO_DATE.reversed())
                        .thenComparingInt(VirtualNode::slot));
        long term = candidate.term() + 1;
        voters.forEach(voter -> voter.awaitLeader(term));
        events.requests(candidate, othersThan(candidate), Content.Plain.REQUEST_VOTE);
        events.replies(candidate, voters, Content.Plain.VOTE);
        takeOver(candidate);
        events.mark(candidate, SceneEvent.Kind.ELECTED);
    }

    /** Commits the entries with which a leader starts to serve. They are shown as a part of the election. */
    private void takeOver(VirtualNode leader) {
        leader.lead();
        while (leader.takeUnsentEntry()) {
            storeAndCommit(leader);
        }
    }

    private void setTimers() {
        List<VirtualNode> majority = majority();
        boolean isLed = majority.stream().anyMatch(VirtualNode::isLeader);
        for (VirtualNode node : nodes) {
            boolean isInTouch = isLed && majority.contains(node);
            long timeoutNanos = node.isLeader() ? STEP_DOWN_NANOS : ELECTION_TIMEOUT_NANOS;
            runWhile(node.knowsLeader() && !isInTouch, silenceTimers.get(node.slot()), timeoutNanos);
        }
        // A node that is alone fails its pre-vote, so it starts no election and its term does not rise.
        runWhile(!majority.isEmpty() && !isLed, electionTimer, ELECTION_TIMEOUT_NANOS);
    }

    private void runWhile(boolean condition, DeadlineTimer timer, long timeoutNanos) {
        if (condition) {
            timer.armAt(scheduler.nowNanos() + timeoutNanos);
        } else {
            timer.cancel();
        }
    }

    /** Returns the two or three nodes that reach each other, or none. */
    private List<VirtualNode> majority() {
        return nodes.stream().filter(node -> !peersOf(node).isEmpty()).toList();
    }

    private List<VirtualNode> peersOf(VirtualNode node) {
        return nodes.stream().filter(node::reaches).toList();
    }

    private List<VirtualNode> laggingPeersOf(VirtualNode leader) {
        return peersOf(leader).stream()
                .filter(peer -> !peer.log().matches(leader.log()))
                .toList();
    }

    private List<VirtualNode> othersThan(VirtualNode node) {
        return nodes.stream().filter(other -> other.slot() != node.slot()).toList();
    }
}
