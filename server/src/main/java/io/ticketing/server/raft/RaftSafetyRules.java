package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.auth.MonitorPass;
import io.ticketing.server.raft.rpc.RpcHooks;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Enforces this project's additional safety rules on votes and appends, and tracks when the node last took part in
 * Raft. This class is thread-safe.
 */
final class RaftSafetyRules implements RpcHooks {
    private final NodeFiles files;
    private final DiskMonitor disk;
    private final StorageGuard guard;
    private final LeaderSilences silences;
    private final RunningElection election;
    private final TermCeiling ceiling;
    private final Replica replica;
    private final LongSupplier nanoTime;
    private final AtomicLong activityCount = new AtomicLong();
    private volatile @Nullable StatusReader status;
    private volatile IntPredicate isOutdated = _ -> false;
    private volatile Runnable leaderDisconnectHandler = () -> {};
    private volatile Function<TransferLeadershipRequest, CompletableFuture<RaftClientReply>> transferHandler =
            _ -> CompletableFuture.failedFuture(new IOException("This node is starting."));
    private volatile long leaderlessTerm = NodeReport.NO_TERM;
    private volatile boolean isStopping;
    private volatile int observerPort;
    private volatile Supplier<MonitorPass> pass = () -> MonitorPass.NONE;
    private volatile boolean isVoter;
    private volatile long lowestTermToFollow;
    private volatile boolean shutdownRequested;
    private volatile OptionalLong caughtUpNanos = OptionalLong.empty();

    RaftSafetyRules(
            NodeFiles files,
            DiskMonitor disk,
            StorageGuard guard,
            LeaderSilences silences,
            ElectionTimeouts timeouts,
            Replica replica,
            LongSupplier nanoTime)
            throws IOException {
        this.files = files;
        this.disk = disk;
        this.guard = guard;
        this.silences = silences;
        this.election = new RunningElection(timeouts);
        this.ceiling = new TermCeiling(files.termCeiling());
        this.replica = replica;
        this.nanoTime = nanoTime;
        this.isVoter = Files.notExists(files.notAdmitted());
        this.lowestTermToFollow = isVoter ? 0 : VoterAdmissionPolicy.FOLLOWS_NOBODY;
    }

    /**
     * Lets the node take part in Raft, once its log is open. Until this call, the node rejects vote requests and
     * appends.
     */
    void begin(
            StatusReader opened,
            IntPredicate isOutdatedSlot,
            Runnable onDoubtOfLeader,
            Function<TransferLeadershipRequest, CompletableFuture<RaftClientReply>> onTransferRequest)
            throws IOException {
        ceiling.raiseToAtLeast(opened.term());
        isOutdated = isOutdatedSlot;
        leaderDisconnectHandler = onDoubtOfLeader;
        transferHandler = onTransferRequest;
        status = opened;
    }

    private StatusReader status() throws IOException {
        StatusReader opened = status;
        if (opened == null) {
            throw new IOException("This node is starting.");
        }
        return opened;
    }

    @Override
    public boolean isVoter() {
        return isVoter;
    }

    void reportObserverPort(int port, Supplier<MonitorPass> itsPass) {
        observerPort = port;
        pass = itsPass;
    }

    void followFrom(long term) {
        lowestTermToFollow = term;
    }

    /** Lets the node vote from now on, including after a restart. */
    synchronized void admit() throws IOException {
        Files.deleteIfExists(files.notAdmitted());
        WholeFile.flushDirectory(files.directory());
        lowestTermToFollow = 0;
        isVoter = true;
    }

    /** Writes the files that limit this node's votes. See {@link NodeFiles#writeIfMissing}. */
    synchronized List<Path> writeMissingFiles() throws IOException {
        List<Path> written = new ArrayList<>(ceiling.writeIfMissing());
        if (!isVoter) {
            written.addAll(NodeFiles.writeIfMissing(files.notAdmitted(), WholeFile.Contents.of("")));
        }
        written.addAll(new RaftMetadataFiles(files.log()).writeTermIfMissing(status().storedTerm()));
        return written;
    }

    private void checkFiles() throws IOException {
        var _ = guard.check();
        guard.throwIfLost();
    }

    @Override
    public void beforeAskingForVote(long term) throws IOException {
        activityCount.incrementAndGet();
        beforeVoting(term);
    }

    @Override
    public boolean allowsPreVote(boolean isOwn) throws IOException {
        long nowNanos = nanoTime.getAsLong();
        return isOwn ? election.mayAsk(nowNanos) : election.mayGrant(status().isCandidate(), nowNanos);
    }

    @Override
    public void learnedOf(long laterTerm) {
        election.learnedOf(laterTerm, nanoTime.getAsLong());
    }

    @Override
    public void beforeVoting(long term) throws IOException {
        if (!isVoter) {
            throw new IOException("This node started without data, and does not vote yet.");
        }
        checkFiles();
        // Check the disk first, because Ratis stops holding elections permanently if it fails to write a vote.
        disk.checkWritable();
        enter(term);
    }

    /**
     * Throws unless the term of the vote is on disk, and then flushes the log directory. The check is needed because
     * this node's own election writes its term without holding Ratis' monitor, and can overwrite a later vote. The
     * flush is needed because Ratis renames the vote file without one, so a power failure could restore the earlier
     * vote.
     */
    @Override
    public void afterVoting(long term) throws IOException {
        if (status().storedTerm() < term) {
            throw new IOException("This node has not written its vote to disk.");
        }
        election.voted(term, !status().isFollower(), nanoTime.getAsLong());
        checkFiles();
        WholeFile.flushDirectory(files.log());
    }

    @Override
    public ByteString grantAges() {
        return ByteString.copyFrom(replica.grantTimes().toAges(nanoTime.getAsLong()));
    }

    /**
     * A node can win an election right after its start, before it has polled anybody. Without its voters' knowledge, it
     * would begin the leases in its log again. A voter is of this node's generation, so its tokens mean the same grants.
     */
    @Override
    public void beforeCountingVote(RaftPeerId voter, ByteString grantAges) throws IOException {
        if (isOutdated.test(RaftPeers.slotOf(voter))) {
            throw new IOException("The voter runs a version that may not read what this node would write as leader.");
        }
        long nowNanos = nanoTime.getAsLong();
        replica.mergeGrantTimes(GrantTimes.ofAges(grantAges.asReadOnlyByteBuffer(), nowNanos), nowNanos);
    }

    @Override
    public void beforeFollowing(long term) throws IOException {
        if (term < lowestTermToFollow) {
            throw new IOException("This node started without data, and no majority has confirmed this leader yet.");
        }
        activityCount.incrementAndGet();
        guard.throwIfLost();
        if (term > status().term()) {
            checkFiles();
            disk.checkWritable();
        }
        enter(term);
        leaderlessTerm = NodeReport.NO_TERM;
        election.ended(term);
    }

    @Override
    public void heardFrom(RaftPeerId leader) throws IOException {
        int slot = RaftPeers.slotOf(leader);
        silences.heard(slot, status().leaderSlot() == slot, nanoTime.getAsLong());
    }

    @Override
    public void beforeReceivingSnapshot() throws IOException {
        checkFiles();
        files.deleteIncomingSnapshots();
    }

    @Override
    public void leaderDisconnected() {
        leaderDisconnectHandler.run();
    }

    /** Sets {@link NodeReport#leaderlessTerm} in this node's status replies, until it hears from a leader again. */
    void reportLeaderlessTerm(long term) {
        leaderlessTerm = term;
    }

    @Override
    public CompletableFuture<RaftClientReply> transferLeadership(TransferLeadershipRequest request) {
        return transferHandler.apply(request);
    }

    /** Makes this node's status replies say that it is about to stop. */
    void announceStop() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    private void enter(long term) throws IOException {
        StatusReader own = status();
        if (Generations.of(term) != Generations.of(own.term()) && (own.hasData() || term < own.term())) {
            throw new IOException("Term " + term + " belongs to another generation of this cluster.");
        }
        ceiling.raiseToAtLeast(term);
    }

    /**
     * Checks that the term and the entries are on disk. Ratis acknowledges a repeated request from memory, even if the
     * first write failed.
     */
    @Override
    public void beforeAcknowledging(AppendEntriesRequestProto request) throws IOException {
        StatusReader own = status();
        if (own.storedTerm() < request.getLeaderTerm()
                || (request.getEntriesCount() > 0
                        && own.flushIndex() < request.getEntriesList().getLast().getIndex())) {
            throw new IOException("This node has not written the request to disk yet.");
        }
        guard.throwIfLost();
        silences.acknowledged(nanoTime.getAsLong());
        if (own.commitIndex() >= request.getLeaderCommit()) {
            caughtUp();
        }
    }

    /** Records that the node now has all committed entries. */
    void caughtUp() {
        caughtUpNanos = OptionalLong.of(nanoTime.getAsLong());
    }

    /** Returns the time since the node last had all committed entries, or {@link Long#MAX_VALUE} if it never had. */
    long behindNanos() {
        OptionalLong then = caughtUpNanos;
        return then.isEmpty() ? Long.MAX_VALUE : nanoTime.getAsLong() - then.getAsLong();
    }

    /** Returns a counter that increases while this node hears from a leader or requests votes. */
    long activityCount() {
        return activityCount.get();
    }

    @Override
    public void onShutdownRequested() {
        shutdownRequested = true;
    }

    boolean wasShutdownRequested() {
        return shutdownRequested;
    }

    @Override
    public ByteString report() {
        StatusReader opened = status;
        return new NodeReport(
                        opened == null ? 0 : opened.term(),
                        opened != null && isVoter && guard.loss().isEmpty(),
                        disk.state().flushNanos(),
                        replica.grantTimes(),
                        leaderlessTerm,
                        isStopping,
                        silences.expectedNanos(nanoTime.getAsLong()),
                        observerPort,
                        pass.get())
                .toBytes(nanoTime.getAsLong());
    }
}
