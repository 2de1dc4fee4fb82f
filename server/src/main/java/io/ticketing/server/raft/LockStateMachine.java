package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.NewerFormatException;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SharedGrantees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * The Ratis state machine. It applies committed entries to the replica and reports them to {@link RaftEventListener}.
 * Ratis calls it on its own threads.
 */
final class LockStateMachine extends BaseStateMachine {
    private static final CompletableFuture<Message> DONE = CompletableFuture.completedFuture(Message.EMPTY);
    private static final long SNAPSHOT_TIMEOUT_MILLIS = 10_000;
    private static final Executor OWN_THREAD =
            task -> Thread.ofPlatform().name("ticketing-snapshot").daemon().start(task);

    private final Replica replica;
    private final RaftEventListener listener;
    private final LeadershipTracker leadership;
    private final LongSupplier nanoTime;
    private final MemberAddresses addresses;
    private final String adviceAfterDamage;
    private final SnapshotStore store;
    private final StorageGuard guard;
    private final SharedGrantees grantees = new SharedGrantees();
    private final SnapshotPolicy policy = new SnapshotPolicy();

    LockStateMachine(
            Replica replica,
            RaftEventListener listener,
            LeadershipTracker leadership,
            MemberAddresses addresses,
            StorageGuard guard,
            String adviceAfterDamage,
            LongSupplier nanoTime) {
        this.addresses = addresses;
        this.guard = guard;
        this.adviceAfterDamage = adviceAfterDamage;
        this.replica = replica;
        this.listener = listener;
        this.leadership = leadership;
        this.nanoTime = nanoTime;
        this.store = new SnapshotStore(OWN_THREAD, nanoTime);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage) throws IOException {
        super.initialize(server, groupId, storage);
        store.open(storage);
        guard.begin();
        getLifeCycle().startAndTransition(() -> store.load().ifPresent(this::load), IOException.class);
    }

    private void load(SnapshotStore.Loaded snapshot) {
        replica.load(snapshot.copy());
        setLastAppliedTermIndex(snapshot.at());
        policy.begun();
        guard.snapshotLoaded(fileOf(Objects.requireNonNull(store.latest())));
    }

    private static SnapshotFile fileOf(SnapshotInfo snapshot) {
        return new SnapshotFile(snapshot.getFiles().getFirst().getPath(), snapshot.getIndex());
    }

    /**
     * Writes the files with the cluster's members and their addresses, and creates the directory for snapshots. See
     * {@link NodeFiles#writeIfMissing}.
     */
    List<Path> writeMissingFiles(NodeFiles files) throws IOException {
        List<Path> written = new ArrayList<>(addresses.writeIfMissing());
        // Ask for the state last, because Ratis moves the directory aside while this machine is paused.
        if (Files.notExists(files.snapshots()) && getLifeCycleState() == LifeCycle.State.RUNNING) {
            written.add(Files.createDirectory(files.snapshots()));
            WholeFile.flushDirectory(files.directory());
        }
        Optional<LogEntryProto> members = store.configuration();
        if (members.isPresent()) {
            written.addAll(new RaftMetadataFiles(files.log()).writeMembersIfMissing(members.get()));
        }
        return written;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        return new AfterWrite(() -> guard.flushed(index));
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        return new AfterWrite(guard.truncating(index)::run);
    }

    /** Prepares for a snapshot from the leader. Ratis calls this before it replaces the local snapshot directory. */
    @Override
    public void pause() {
        try {
            store.flushIncoming();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        store.awaitWriter();
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        guard.replacingSnapshot();
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        load(store.load().orElseThrow(() -> new IOException("The snapshot received from the leader is missing.")));
        listener.snapshotInstalled();
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().startAndTransition(() -> {});
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto proto = transaction.getLogEntry();
        LogEntry entry = decoded(proto);
        boolean counted = replica.apply(entry, proto.getIndex(), nanoTime.getAsLong());
        updateLastAppliedTermIndex(proto.getTerm(), proto.getIndex());
        listener.applied(entry, proto.getIndex(), counted);
        policy.applied(proto.getSerializedSize());
        if (policy.isDue(store.latestBytes()) && !store.isWriting()) {
            // Use a separate thread: the request needs Ratis' monitor, and pause() holds that monitor while it waits
            // for the snapshot writer.
            var _ = beginSnapshot().whenCompleteAsync((_, _) -> askForSnapshot(), OWN_THREAD);
        }
        return DONE;
    }

    private CompletionStage<?> beginSnapshot() {
        policy.begun();
        // After a loss, the path may lead to somebody else's directory.
        return guard.check().isPresent() ? DONE : store.begin(getLastAppliedTermIndex(), replica::copy);
    }

    /**
     * Makes Ratis call {@link #takeSnapshot}, because Ratis purges its log only after a snapshot that it has triggered
     * itself.
     */
    private void askForSnapshot() {
        SnapshotManagementRequest request = SnapshotManagementRequest.newCreate(
                ClientId.randomId(), getId(), getGroupId(), CallId.getAndIncrement(), SNAPSHOT_TIMEOUT_MILLIS, 1);
        getServer()
                .thenCompose(server -> server.snapshotManagementAsync(request))
                .exceptionally(refused -> null);
    }

    /**
     * Decodes an entry, and throws if it is unreadable. Such an entry must not be skipped, and the exception makes
     * Ratis stop the server.
     */
    private LogEntry decoded(LogEntryProto proto) {
        try {
            return EntryCodec.decode(
                    proto.getStateMachineLogEntry().getLogData().toByteArray(), grantees);
        } catch (IOException unreadable) {
            listener.broken("Entry " + proto.getIndex() + " of the log cannot be read: " + unreadable.getMessage()
                    + (unreadable instanceof NewerFormatException ? "" : " " + adviceAfterDamage));
            throw new UncheckedIOException(unreadable);
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        replica.skipTo(index);
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto configuration) {
        super.notifyConfigurationChanged(term, index, configuration);
        addresses.add(configuration.getPeersList());
        store.setConfiguration(LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setConfigurationEntry(configuration)
                .build());
    }

    /**
     * Returns the index of the newest completed snapshot. Only a stopping node blocks here, to write a snapshot of its
     * final state.
     */
    @Override
    public long takeSnapshot() {
        if (getServer().join().getLifeCycleState().isClosingOrClosed()) {
            beginSnapshot().toCompletableFuture().join();
        }
        if (!store.isWriting()) {
            store.finish();
        }
        SnapshotInfo newest = store.latest();
        if (newest == null || guard.loss().isPresent()) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        guard.snapshotTaken(fileOf(newest));
        return newest.getIndex();
    }

    @Override
    public void close() {
        store.awaitWriter();
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return store.storage();
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return store.latest();
    }

    @Override
    public void notifyLeaderReady() {
        leadership.ready(true);
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pendingEntries) {
        leadership.ready(false);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId self, RaftPeerId leader) {
        leadership.leaderChanged(RaftPeers.slotOf(leader));
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        listener.broken("The log cannot be written: " + LogOpenErrors.rootMessage(cause)
                + ". Check that the disk is healthy and has free space, then start the server again.");
    }
}
