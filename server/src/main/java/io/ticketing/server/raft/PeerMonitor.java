package io.ticketing.server.raft;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Polls the other nodes and acts on their status. It lets this node vote once that is safe, learns from them how long
 * ago the current locks were granted, and stops this node if it is no longer a member. One thread at a time polls; any
 * thread may read the results.
 */
final class PeerMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMonitor.class);
    private static final long POLL_INTERVAL_NANOS = 1_000_000_000L;

    private final ClusterConfig cluster;
    private final Set<Integer> configured;
    private final ClusterStatusClient statusClient;
    private final RaftSafetyRules safetyRules;
    private final Replica replica;
    private final FatalErrorHandler fatalErrors;
    private final LongSupplier nanoTime;
    private final VoterAdmissionPolicy admission;
    private final long startedNanos;
    private final Map<Integer, Long> answeredNanos = new ConcurrentHashMap<>();
    private final Map<Integer, NodeReport> lastReports = new ConcurrentHashMap<>();
    private long nextNanos;
    private boolean hasMetUpgradedMajority;
    private volatile ClusterStatus latest = ClusterStatus.EMPTY;
    private volatile List<Integer> unanswered = List.of();
    private volatile String waitReason;

    PeerMonitor(
            ClusterConfig cluster,
            ClusterStatusClient statusClient,
            RaftSafetyRules safetyRules,
            Replica replica,
            FatalErrorHandler fatalErrors,
            boolean mayFound,
            LongSupplier nanoTime) {
        this.cluster = cluster;
        this.configured = RaftPeers.slotsOf(cluster);
        this.statusClient = statusClient;
        this.safetyRules = safetyRules;
        this.replica = replica;
        this.fatalErrors = fatalErrors;
        this.nanoTime = nanoTime;
        this.admission = new VoterAdmissionPolicy(cluster.slot(), configured, mayFound);
        this.waitReason = admission.waitReason();
        this.startedNanos = nanoTime.getAsLong();
        this.nextNanos = startedNanos;
    }

    /**
     * Polls the other nodes if that is due. Call it often: a node that may not vote yet polls on every call, and a
     * voter once a second.
     */
    void poll(StatusReader own) {
        if (!safetyRules.isVoter()) {
            seekAdmission(own);
        } else if (nanoTime.getAsLong() - nextNanos >= 0) {
            pollAsMember(own);
            nextNanos = nanoTime.getAsLong() + POLL_INTERVAL_NANOS;
        }
    }

    private void seekAdmission(StatusReader own) {
        if (!admission.mayVote(own.commitIndex())) {
            note(statusClient.discover(configured, this::isOther));
            admission.update(latest);
            waitReason = admission.waitReason();
            safetyRules.followFrom(admission.lowestTermToFollow());
            learnGrantTimes(own.term());
        }
        if (admission.mayVote(own.commitIndex())) {
            admit(own.hasData());
        }
    }

    private void admit(boolean hasData) {
        try {
            safetyRules.admit();
            LOG.info(
                    hasData
                            ? "this node has caught up with the leader and can now vote"
                            : "no node has any data: this node takes part in founding the cluster");
        } catch (IOException failed) {
            waitReason = "This node cannot record that it may vote: " + LogOpenErrors.rootMessage(failed) + ".";
        }
    }

    private void pollAsMember(StatusReader own) {
        long term = own.term();
        Map<Integer, RaftPeer> members = own.members();
        // If the attempt to add this node to the cluster was interrupted, the node has a log but is not a member. It
        // then waits for the next attempt instead of stopping.
        boolean takesItselfForMember = own.hasData() && members.containsKey(cluster.slot());
        List<Integer> polled = members.keySet().stream().filter(this::isOther).toList();
        note(statusClient.poll(polled));
        unanswered = polled.stream().filter(slot -> latest.node(slot).isEmpty()).toList();
        learnGrantTimes(term);
        if (takesItselfForMember) {
            // Also poll members that this node did not know. The leader may have joined while this node was down,
            // perhaps even as this node's replacement.
            ClusterStatus others =
                    latest.leader().isEmpty() && cluster.raftVia().isEmpty() && isOutOfTouch()
                            ? statusClient.withNewMembers(latest, members)
                            : latest;
            RemovalDetector.of(cluster.slot(), term, others)
                    .or(() -> replaced(term, members, others))
                    .ifPresent(fatalErrors::removed);
        }
    }

    /**
     * Returns a message if another node has replaced this one. A node that a leader has recently reached is still the
     * member, whatever its address is.
     */
    private Optional<String> replaced(long term, Map<Integer, RaftPeer> members, ClusterStatus others) {
        RaftPeer self = members.get(cluster.slot());
        return self == null || !cluster.raftVia().isEmpty() || !isOutOfTouch()
                ? Optional.empty()
                : RemovalDetector.ofReplaced(
                        cluster.slot(),
                        term,
                        List.of(self.getAddress(), cluster.self().raft().toString()),
                        others);
    }

    private void note(ClusterStatus answers) {
        long nowNanos = nanoTime.getAsLong();
        answers.nodes().forEach(node -> answeredNanos.put(node.slot(), nowNanos));
        answers.nodes().forEach(node -> lastReports.put(node.slot(), node.report()));
        checkVersions(answers);
        latest = answers;
    }

    /**
     * Stops this node among outdated ones, whose votes it does not count. Once it has met an upgraded majority it only
     * warns, so that one mistaken start cannot stop a running cluster.
     */
    private void checkVersions(ClusterStatus answers) {
        hasMetUpgradedMajority |= answers.hasUpgradedMajorityWith(cluster);
        answers.outdatedNodes()
                .filter(_ -> latest.outdatedNodes().isEmpty())
                .ifPresent(hasMetUpgradedMajority ? LOG::warn : fatalErrors::failed);
    }

    private boolean isOutOfTouch() {
        return safetyRules.behindNanos() >= 5 * POLL_INTERVAL_NANOS;
    }

    private boolean isOther(int slot) {
        return slot != cluster.slot();
    }

    private void learnGrantTimes(long term) {
        latest.nodes().stream()
                .filter(status -> term > 0 && Generations.of(status.term()) == Generations.of(term))
                .forEach(node -> replica.mergeGrantTimes(node.report().grantTimes(), nanoTime.getAsLong()));
    }

    /**
     * Returns whether the node at this slot is known to be outdated. If it did not answer the last poll, this asks it
     * now and can block for a few seconds, because an election is quicker than the next poll.
     */
    boolean isOutdated(int slot) {
        return latest.node(slot)
                .or(() -> statusClient.pollAtAddressOf(slot))
                .filter(PeerStatus::isOutdated)
                .isPresent();
    }

    /** Returns the result of the last poll. */
    ClusterStatus latest() {
        return latest;
    }

    /** Returns the observer port that the node at this slot has last reported, or 0. */
    int observerPortOf(int slot) {
        NodeReport report = lastReports.get(slot);
        return report == null ? 0 : report.observerPort();
    }

    /** Returns the last pass of each other node. A node that has fallen silent may still have a monitor that writes. */
    List<MonitorPass> passes() {
        return lastReports.values().stream().map(NodeReport::pass).toList();
    }

    /** Returns for how long the node at this slot has answered no poll, or 0 if it answered the last one. */
    long silenceMillis(int slot) {
        return latest.node(slot).isPresent()
                ? 0
                : TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - answeredNanos.getOrDefault(slot, startedNanos));
    }

    /** Returns {@link #silenceMillis} by slot, for the members that did not answer the last poll. */
    Map<Integer, Long> silenceMillisBySlot() {
        return unanswered.stream().collect(Collectors.toMap(slot -> slot, this::silenceMillis));
    }

    /** Returns a message that explains why this node may not vote and what to do, or empty if it may vote. */
    Optional<String> nonVoterReason() {
        return safetyRules.isVoter() ? Optional.empty() : Optional.of(waitReason);
    }
}
