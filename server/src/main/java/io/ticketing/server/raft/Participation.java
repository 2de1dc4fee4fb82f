package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.raft.rpc.PeerRules;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/** When this node votes and follows, beyond what Ratis sees to, and when it last did. Thread-safe. */
final class Participation implements PeerRules {
    private final NodeFiles files;
    private final Disk disk;
    private final TermCeiling ceiling;
    private final Replica replica;
    private final LongSupplier nanoTime;
    private final AtomicLong messages = new AtomicLong();
    private volatile @Nullable StatusReader status;
    private volatile Runnable doubtLeader = () -> {};
    private volatile boolean leaderHasEnded;
    private volatile boolean votes;
    private volatile long lowestTermToFollow;
    private volatile boolean toldToLeave;
    private volatile OptionalLong caughtUpNanos = OptionalLong.empty();

    Participation(NodeFiles files, Disk disk, Replica replica, LongSupplier nanoTime) throws IOException {
        this.files = files;
        this.disk = disk;
        this.ceiling = new TermCeiling(files.termCeiling());
        this.replica = replica;
        this.nanoTime = nanoTime;
        this.votes = Files.notExists(files.notAdmitted());
        this.lowestTermToFollow = votes ? 0 : Admission.FOLLOWS_NOBODY;
    }

    /** The log is open; until then the node takes no part. */
    void begin(StatusReader opened, Runnable onDoubtOfLeader) throws IOException {
        ceiling.cover(opened.term());
        doubtLeader = onDoubtOfLeader;
        status = opened;
    }

    private StatusReader status() throws IOException {
        StatusReader opened = status;
        if (opened == null) {
            throw new IOException("This node is starting.");
        }
        return opened;
    }

    boolean votes() {
        return votes;
    }

    void followFrom(long term) {
        lowestTermToFollow = term;
    }

    /** From now on it votes, also after a restart. */
    void admit() throws IOException {
        Files.deleteIfExists(files.notAdmitted());
        WholeFile.flushDirectory(files.directory());
        lowestTermToFollow = 0;
        votes = true;
    }

    @Override
    public void beforeAskingForVote(long term) throws IOException {
        messages.incrementAndGet();
        beforeVoting(term);
    }

    @Override
    public void beforeVoting(long term) throws IOException {
        if (!votes) {
            throw new IOException("This node started without data, and does not vote yet.");
        }
        // A vote that cannot be written ends Ratis' elections for good.
        disk.checkRoom();
        enter(term);
    }

    /**
     * An election of this node writes its term without Ratis' monitor, and can overwrite a later vote. Ratis also renames the file of
     * the vote and does not flush its directory, so a power cut could bring the earlier vote back.
     */
    @Override
    public void afterVoting(long term) throws IOException {
        if (status().storedTerm() < term) {
            throw new IOException("This node does not have its vote on its disk.");
        }
        WholeFile.flushDirectory(files.log());
    }

    @Override
    public void beforeFollowing(long term) throws IOException {
        if (term < lowestTermToFollow) {
            throw new IOException("This node started without data, and no majority has confirmed this leader to it.");
        }
        messages.incrementAndGet();
        if (term > status().term()) {
            disk.checkRoom();
        }
        enter(term);
        leaderHasEnded = false;
    }

    @Override
    public void beforeReceivingSnapshot() throws IOException {
        files.deleteIncomingSnapshots();
    }

    @Override
    public void leaderDisconnected() {
        doubtLeader.run();
    }

    /** Told to the other nodes from now on, until a leader is heard. */
    void leaderHasEnded() {
        leaderHasEnded = true;
    }

    private void enter(long term) throws IOException {
        StatusReader own = status();
        if (Generations.of(term) != Generations.of(own.term()) && (own.hasData() || term < own.term())) {
            throw new IOException("Term " + term + " belongs to another generation of this cluster.");
        }
        ceiling.cover(term);
    }

    /** To a request that comes a second time Ratis answers from memory, whatever became of writing it the first time. */
    @Override
    public void beforeAcknowledging(AppendEntriesRequestProto request) throws IOException {
        StatusReader own = status();
        if (own.storedTerm() < request.getLeaderTerm()
                || (request.getEntriesCount() > 0
                        && own.flushIndex() < request.getEntriesList().getLast().getIndex())) {
            throw new IOException("This node does not have that on its disk yet.");
        }
        if (own.commitIndex() >= request.getLeaderCommit()) {
            caughtUp();
        }
    }

    /** It has all that is committed. */
    void caughtUp() {
        caughtUpNanos = OptionalLong.of(nanoTime.getAsLong());
    }

    /** How long ago that was last so; {@link Long#MAX_VALUE} if never. */
    long behindNanos() {
        OptionalLong then = caughtUpNanos;
        return then.isEmpty() ? Long.MAX_VALUE : nanoTime.getAsLong() - then.getAsLong();
    }

    /** Rises while this node hears a leader or tries to become one. */
    long messages() {
        return messages.get();
    }

    @Override
    public void toldToLeave() {
        toldToLeave = true;
    }

    boolean wasToldToLeave() {
        return toldToLeave;
    }

    @Override
    public ByteString report() {
        StatusReader opened = status;
        return new NodeReport(
                        opened == null ? 0 : opened.term(),
                        opened != null && votes,
                        disk.state().flushNanos(),
                        replica.grantTimes(),
                        leaderHasEnded)
                .toBytes(nanoTime.getAsLong());
    }
}
