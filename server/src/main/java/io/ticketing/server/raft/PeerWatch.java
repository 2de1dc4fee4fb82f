package io.ticketing.server.raft;

import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the other nodes and acts on their status. It lets this node vote once that is safe, learns the ages of grants,
 * and stops this node if it is no longer a member. One thread at a time polls; any thread may read the results.
 */
final class PeerWatch {
    private static final Logger LOG = LoggerFactory.getLogger(PeerWatch.class);
    private static final long EVERY_NANOS = 1_000_000_000L;

    private final ClusterConfig cluster;
    private final Set<Integer> configured;
    private final Surveyor surveyor;
    private final Participation participation;
    private final Replica replica;
    private final NodeEnd end;
    private final LongSupplier nanoTime;
    private final Admission admission;
    private long nextNanos;
    private volatile Survey latest = Survey.NOBODY;
    private volatile String waitsFor;

    PeerWatch(
            ClusterConfig cluster,
            Surveyor surveyor,
            Participation participation,
            Replica replica,
            NodeEnd end,
            boolean mayFound,
            LongSupplier nanoTime) {
        this.cluster = cluster;
        this.configured = Peers.slotsOf(cluster);
        this.surveyor = surveyor;
        this.participation = participation;
        this.replica = replica;
        this.end = end;
        this.nanoTime = nanoTime;
        this.admission = new Admission(cluster.slot(), configured, mayFound);
        this.waitsFor = admission.waitsFor();
        this.nextNanos = nanoTime.getAsLong();
    }

    /**
     * Polls the other nodes if that is due. Call it often: a node that may not vote yet polls on every call, and a
     * voter once a second.
     */
    void look(StatusReader own) {
        if (!participation.votes()) {
            seekAdmission(own);
        } else if (nanoTime.getAsLong() - nextNanos >= 0) {
            lookAsMember(own);
            nextNanos = nanoTime.getAsLong() + EVERY_NANOS;
        }
    }

    private void seekAdmission(StatusReader own) {
        if (!admission.mayVote(own.commitIndex())) {
            latest = surveyor.discover(configured, this::isOther);
            admission.heard(latest);
            waitsFor = admission.waitsFor();
            participation.followFrom(admission.lowestTermToFollow());
            learnGrantTimes(own.term());
        }
        if (admission.mayVote(own.commitIndex())) {
            admit(own.hasData());
        }
    }

    private void admit(boolean hasData) {
        try {
            participation.admit();
            LOG.info(
                    hasData
                            ? "this node has caught up with the leader and can now vote"
                            : "no node has any data: this node takes part in founding the cluster");
        } catch (IOException failed) {
            waitsFor = "This node cannot record that it may vote: " + OpeningFailure.rootOf(failed) + ".";
        }
    }

    private void lookAsMember(StatusReader own) {
        long term = own.term();
        Map<Integer, RaftPeer> members = own.members();
        // If adding this node was interrupted, it has a log but is not a member. It then waits for the next attempt.
        boolean takesItselfForMember = own.hasData() && members.containsKey(cluster.slot());
        latest = surveyor.ask(members.keySet().stream().filter(this::isOther).toList());
        learnGrantTimes(term);
        if (takesItselfForMember) {
            // The leader may have joined while this node was down, perhaps even as this node's replacement.
            Survey others = latest.leader().isEmpty() && cluster.logsVia().isEmpty() && isOutOfTouch()
                    ? surveyor.withNewMembers(latest, members)
                    : latest;
            Removal.of(cluster.slot(), term, others)
                    .or(() -> replaced(term, members, others))
                    .ifPresent(end::removed);
        }
    }

    /**
     * Returns a message if another node has replaced this one. A node that a leader has recently reached is still the
     * member, whatever its address is.
     */
    private Optional<String> replaced(long term, Map<Integer, RaftPeer> members, Survey others) {
        RaftPeer self = members.get(cluster.slot());
        return self == null || !cluster.logsVia().isEmpty() || !isOutOfTouch()
                ? Optional.empty()
                : Removal.ofReplaced(
                        cluster.slot(),
                        term,
                        List.of(self.getAddress(), cluster.self().raft().toString()),
                        others);
    }

    private boolean isOutOfTouch() {
        return participation.behindNanos() >= 5 * EVERY_NANOS;
    }

    private boolean isOther(int slot) {
        return slot != cluster.slot();
    }

    private void learnGrantTimes(long term) {
        latest.nodes().stream()
                .filter(node -> term > 0 && Generations.of(node.term()) == Generations.of(term))
                .forEach(node -> replica.learn(node.report().grantTimes(), nanoTime.getAsLong()));
    }

    /** Returns the result of the last poll. */
    Survey latest() {
        return latest;
    }

    /** Returns a message that explains why this node may not vote and what to do, or empty if it may vote. */
    Optional<String> whyNoVote() {
        return participation.votes() ? Optional.empty() : Optional.of(waitsFor);
    }
}
