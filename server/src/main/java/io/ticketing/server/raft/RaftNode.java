package io.ticketing.server.raft;

import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.LogEntry;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's Raft server. It is thread-safe, and reports what happens to {@link RaftEventListener}.
 *
 * <p>Entries are submitted directly to the Ratis division (Ratis' object for this node's part in one Raft group), which
 * saves a thread switch and half of the work per entry.
 */
public final class RaftNode implements DecisionLog, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    private final ClusterConfig cluster;
    private final RaftGroup group;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol submitter;
    private final StatusReader status;
    private final RaftNodeComponents components;
    private final LeadershipTransfer transfer;
    private final NodeMonitor monitor;
    private final ClientId self = ClientId.randomId();
    private final AtomicLong lastCall = new AtomicLong();

    /** Wraps a Ratis server that has been started, and lets it take part in its cluster. */
    RaftNode(ClusterConfig cluster, RaftGroup group, RaftServer server, RaftNodeComponents components)
            throws IOException {
        this.cluster = cluster;
        this.group = group;
        this.server = server;
        this.division = server.getDivision(group.getGroupId());
        this.submitter = division instanceof RaftClientAsynchronousProtocol direct ? direct : server;
        this.status = new StatusReader(division);
        this.components = components;
        this.transfer = new LeadershipTransfer(cluster, server, status, components);
        this.monitor = new NodeMonitor(cluster, status, components, transfer::startTo);
        components.guard().logOpened(status::firstIndex, status.flushIndex());
        EarlyElection early = new EarlyElection(division, components.statusClient(), components.safetyRules());
        components.safetyRules().begin(status, components.peers()::isOutdated, early::doubtLeader, transfer::start);
        monitor.start(early);
    }

    @Override
    public void propose(LogEntry entry, Consumer<Failure> failed) {
        if (!isVoter()) {
            failed.accept(Failure.REFUSED);
            return;
        }
        try {
            var _ = submitter.submitClientRequestAsync(writeOf(entry)).whenComplete((reply, broken) -> {
                if (broken != null || !reply.isSuccess()) {
                    LOG.debug("A proposed entry failed: {}", broken == null ? reply : broken.toString());
                    failed.accept(failureOf(reply));
                }
            });
        } catch (IOException notTaken) {
            LOG.debug("A proposed entry failed: {}", notTaken.toString());
            failed.accept(Failure.IN_DOUBT);
        }
    }

    /**
     * Classifies a failed proposal. Ratis reports "stepping down" before it appends the entry; any other failure may
     * occur after the append.
     */
    private static Failure failureOf(@Nullable RaftClientReply reply) {
        return reply != null && reply.getLeaderSteppingDownException() != null ? Failure.REFUSED : Failure.IN_DOUBT;
    }

    private RaftClientRequest writeOf(LogEntry entry) {
        return RaftClientRequest.newBuilder()
                .setClientId(self)
                .setServerId(server.getId())
                .setGroupId(group.getGroupId())
                .setCallId(lastCall.incrementAndGet())
                .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(EntryCodec.encode(entry))))
                .setType(RaftClientRequest.writeRequestType())
                .build();
    }

    /** A later leader needs the votes of a majority, and each of those voters reports a later term. */
    @Override
    public void confirmLeadership(Consumer<Boolean> answer) {
        long term = status.term();
        var _ = components
                .statusClient()
                .hasMajority(status.otherMembers(), node -> confirms(node, term))
                .thenAccept(agreed -> answer.accept(agreed && status.isReadyLeader() && status.term() == term));
    }

    /** Also learns when that node applied the grants, because it would count their leases from then. */
    private boolean confirms(PeerStatus node, long term) {
        if (!node.confirmsTerm(term)) {
            return false;
        }
        components
                .replica()
                .mergeGrantTimes(
                        node.report().grantTimes(), components.nanoTime().getAsLong());
        return true;
    }

    /** Returns whether this log belongs to a single server rather than a cluster. */
    public boolean isOfSingleServer() {
        return cluster.isSingleServer();
    }

    /** Returns whether the log is running and can be queried. */
    public boolean isOpen() {
        return status.isAlive();
    }

    public RaftLogStatistics logStatistics() {
        return status.logStatistics();
    }

    /**
     * Returns whether this node may vote. A node that started without data may not vote until {@link VoterAdmissionPolicy} allows
     * it.
     */
    public boolean isVoter() {
        return components.safetyRules().isVoter();
    }

    /** Returns whether the log has entries that this node has not applied, and no leader has updated it since its start. */
    public boolean hasUnappliedLog() {
        return components.safetyRules().behindNanos() == Long.MAX_VALUE
                && status.isAlive()
                && status.lastEntry().getIndex()
                        > components.replica().progress().appliedIndex();
    }

    /** Returns the node's health without blocking. */
    public NodeHealth health() {
        return monitor.health();
    }

    /** Returns the current problems of the node and its cluster without blocking. */
    public List<HealthProblem> problems() {
        return monitor.problems(health());
    }

    public DiskState disk() {
        return components.disk().state();
    }

    /** Returns by slot for how long each member that missed this node's last poll has been silent. */
    public Map<Integer, Long> silenceMillisBySlot() {
        return components.peers().silenceMillisBySlot();
    }

    /** Tells the other nodes from now on at which port this node can be observed, and its present pass. */
    public void reportObserverPort(int port, Supplier<MonitorPass> pass) {
        components.safetyRules().reportObserverPort(port, pass);
    }

    /** Returns the passes that the other nodes have last reported. */
    public List<MonitorPass> passesOfOthers() {
        return components.peers().passes();
    }

    /** Returns the slot of the leader that this node knows, or -1. */
    public int leaderSlot() {
        return status.leaderSlot();
    }

    /** Returns the observer port that another node has last reported, or 0. */
    public int observerPortOf(int slot) {
        return components.peers().observerPortOf(slot);
    }

    /** Returns how long this node would now wait for votes, at most. */
    public int electionTimeoutMillis() {
        return components.timeouts().ofCandidate(status.term()).maxMillis();
    }

    public RaftStatus status() {
        return status.read(components.peers()::silenceMillis);
    }

    /**
     * Moves the leadership to where this node's stop does no harm. It blocks for some seconds at most. The caller must
     * have stopped proposing.
     */
    public void prepareToStop() {
        transfer.beforeStop();
    }

    /**
     * Hands the leadership to another node without waiting for the loop, if this node leads a cluster. It returns
     * immediately, and may be repeated.
     *
     * @param cause the end of a sentence for the log
     */
    public void giveUpLead(String cause) {
        if (!cluster.isSingleServer()) {
            transfer.abandon(cause);
        }
    }

    /** Keeps this node's data directory locked and claimed while the node runs, even if its files are deleted. */
    public void keep(DataDirectory directory) {
        monitor.keep(directory);
    }

    /** Checks the disk, and returns whether {@link RaftEventListener#filesLost} has been called. */
    public boolean hasLostFiles() {
        return components.guard().check().isPresent();
    }

    @Override
    public void close() {
        monitor.stop();
        // The last periodic check may have come before the damage.
        var _ = components.guard().check();
        try {
            server.close();
        } catch (IOException failed) {
            LOG.warn("The replicated log did not close cleanly: {}", failed.getMessage());
        }
        monitor.close();
    }
}
