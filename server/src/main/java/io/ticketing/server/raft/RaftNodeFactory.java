package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.net.TransientStartException;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.raft.rpc.RatisRepairs;
import io.ticketing.server.raft.rpc.RpcHooks;
import io.ticketing.server.raft.rpc.SocketSettings;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;

/** Assembles and starts a {@link RaftNode} from the data on disk. */
public final class RaftNodeFactory {
    private RaftNodeFactory() {}

    /**
     * Opens the log in the node's data directory, which the caller must have locked, and joins the other nodes. Entries
     * from the disk are reported to {@code listener} both before and after this method returns.
     *
     * @param replica an empty copy of the lock state, to which all committed entries are applied from now on
     * @param nanoTime the node's monotonic clock
     * @throws IOException with a message for the user; a {@link TransientStartException} if a later start may succeed
     */
    public static RaftNode start(
            ClusterConfig cluster, Replica replica, RaftEventListener listener, LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        checkMayStart(cluster);
        InetSocketAddress address = raftAddressOf(cluster);
        RefusedPeerLog refusals = new RefusedPeerLog(nanoTime);
        PeerSecurity security = RaftTls.of(cluster, refusals);
        DiskMonitor disk = new DiskMonitor(files, files.directory().toFile()::getUsableSpace, nanoTime);
        checkWritable(cluster, disk);
        Function<RpcHooks, SocketSettings> sockets = hooks -> new SocketSettings(
                address,
                security,
                RaftPeers.mapOf(cluster, security),
                hooks,
                (peer, why) -> refusals.add(RefusedPeerMessage.sentence(peer, why)));
        try {
            return open(cluster, disk, sockets, replica, listener, nanoTime);
        } catch (IOException | RuntimeException failure) {
            checkWritable(cluster, disk);
            throw LogOpenErrors.of(cluster, failure);
        }
    }

    /** Looks for the obstacles to a start that can be found without reading the log. It changes nothing. */
    static void checkMayStart(ClusterConfig cluster) throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        StartBan.check(cluster);
        FatalErrorHandler.checkNotRemoved(files);
        try {
            StorageLayout.check(files);
        } catch (IOException unusable) {
            throw LogOpenErrors.of(cluster, unusable);
        }
    }

    private static InetSocketAddress raftAddressOf(ClusterConfig cluster) throws IOException {
        HostPort own = cluster.raftListener();
        InetSocketAddress address = new InetSocketAddress(own.host(), own.port());
        if (address.isUnresolved()) {
            throw LogOpenErrors.ofRaftPort(cluster, new UnknownHostException(own.host()));
        }
        return address;
    }

    private static void checkWritable(ClusterConfig cluster, DiskMonitor disk) throws TransientStartException {
        try {
            Files.createDirectories(NodeFiles.of(cluster).directory());
            disk.checkWritable();
        } catch (IOException failed) {
            throw LogOpenErrors.ofUnwritableDisk(cluster, failed);
        }
    }

    private static RaftNode open(
            ClusterConfig cluster,
            DiskMonitor disk,
            Function<RpcHooks, SocketSettings> socketsWith,
            Replica replica,
            RaftEventListener listener,
            LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        StorageValidator stored = new StorageValidator(files);
        prepare(cluster, files, stored);
        GrantAgesFile grantAges = new GrantAgesFile(files.grantAges(), nanoTime, Uptime::now);
        replica.mergeGrantTimes(grantAges.read(), nanoTime.getAsLong());

        RaftGroup group = RaftPeers.groupOf(cluster);
        StorageGuard guard = new StorageGuard(cluster.dataDirectory(), files, listener::filesLost);
        LeaderSilences silences = new LeaderSilences(
                TimeUnit.MILLISECONDS.toNanos(cluster.timing().electionTimeoutMinMillis()));
        ElectionTimeouts timeouts = new ElectionTimeouts(cluster.timing());
        RaftSafetyRules rules = new RaftSafetyRules(files, disk, guard, silences, timeouts, replica, nanoTime);
        SocketSettings sockets = socketsWith.apply(rules);
        MemberAddresses addresses = new MemberAddresses(files.memberAddresses());
        sockets.peers().neverFallBackTo(addresses::has);
        FatalErrorHandler handler = new FatalErrorHandler(files, listener::broken);
        ClusterStatusClient client = new ClusterStatusClient(sockets.peers(), group.getGroupId(), nanoTime);
        boolean mayFound = !cluster.joins() && !stored.hasData();
        PeerMonitor peers = new PeerMonitor(cluster, client, rules, replica, handler, mayFound, nanoTime);
        LeadershipTracker leadership = new LeadershipTracker(listener, cluster.slot());
        LockStateMachine machine = new LockStateMachine(
                replica, listener, leadership, addresses, guard, LogOpenErrors.adviceAfterDamage(cluster), nanoTime);
        RaftServer server = RaftServer.newBuilder()
                .setServerId(RaftPeers.idOf(cluster.slot()))
                .setGroup(cluster.joins() ? RaftPeers.withoutPeers(group) : group)
                .setStateMachine(machine)
                .setProperties(RaftSettings.of(cluster))
                .setParameters(sockets.parameters())
                .setThreadGroup(handler.threads())
                // RECOVER also formats a directory that has no log, and does not delete this project's own files in
                // that directory.
                .setOption(StartupOption.RECOVER)
                .build();
        return opened(
                cluster,
                group,
                server,
                new RaftNodeComponents(
                        replica,
                        listener,
                        leadership,
                        rules,
                        client,
                        peers,
                        machine,
                        guard,
                        disk,
                        silences,
                        timeouts,
                        grantAges,
                        handler,
                        nanoTime));
    }

    /**
     * Validates the stored data. At a first start, it also writes the marker file that keeps the node from voting. The
     * marker is written before Ratis writes anything, so that a restart cannot turn an empty node into a voter. A
     * single server needs no marker: no other node could allow it to vote, and none relies on data that it may have
     * lost.
     */
    private static void prepare(ClusterConfig cluster, NodeFiles files, StorageValidator stored) throws IOException {
        files.deleteIncomingSnapshots();
        stored.check(new CommitMark(cluster.dataDirectory()).read());
        if (!stored.wasStartedBefore()) {
            Files.deleteIfExists(files.grantAges());
            // Store an upper bound on this node's term first. If the disk fills up now, Ratis leaves an empty term
            // file, which can only be repaired from that bound.
            new TermCeiling(files.termCeiling()).raiseToAtLeast(0);
            if (!cluster.isSingleServer()) {
                WholeFile.write(files.notAdmitted(), "");
            }
        }
    }

    private static RaftNode opened(
            ClusterConfig cluster, RaftGroup group, RaftServer server, RaftNodeComponents components)
            throws IOException {
        try {
            RaftServer.Division division = server.getDivision(group.getGroupId());
            if (!cluster.isSingleServer()) {
                RatisRepairs.takeTimeoutsFrom(
                        division, new AdaptiveTiming(division.properties(), division.getInfo(), components.timeouts()));
            }
            server.start();
            RatisRepairs.wakeOnEveryCommit(division);
            return new RaftNode(cluster, group, server, components);
        } catch (IOException | RuntimeException failure) {
            server.close();
            throw failure;
        }
    }
}
