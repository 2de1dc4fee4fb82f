package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.net.TransientFailure;
import io.ticketing.server.raft.rpc.PeerRules;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.raft.rpc.SocketSettings;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;

/** Assembles and starts a {@link RaftNode} from the data on disk. */
public final class RaftStart {
    private RaftStart() {}

    /**
     * Opens the log in the node's data directory, which the caller must have locked, and joins the other nodes. Entries
     * from the disk are reported to {@code events} both before and after this method returns.
     *
     * @param replica an empty replica, which is kept up to date from now on
     * @param nanoTime the node's monotonic clock
     * @throws IOException with a message for the user; a {@link TransientFailure} if a later start may succeed
     */
    public static RaftNode of(ClusterConfig cluster, Replica replica, RaftEvents events, LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        NodeEnd.checkNotRemoved(files);
        InetSocketAddress address = raftAddressOf(cluster);
        RefusedPeerLog refusals = new RefusedPeerLog(nanoTime);
        PeerSecurity security = RaftTls.of(cluster, refusals);
        Disk disk = new Disk(files, files.directory().toFile()::getUsableSpace, nanoTime);
        checkRoom(cluster, disk);
        Function<PeerRules, SocketSettings> sockets = rules -> new SocketSettings(
                address,
                security,
                Peers.mapOf(cluster, security),
                rules,
                (peer, why) -> refusals.add(RefusedPeer.sentence(peer, why)));
        try {
            return open(cluster, disk, sockets, replica, events, nanoTime);
        } catch (IOException | RuntimeException failure) {
            checkRoom(cluster, disk);
            throw OpeningFailure.of(cluster, failure);
        }
    }

    private static InetSocketAddress raftAddressOf(ClusterConfig cluster) throws IOException {
        HostPort own = cluster.raftListener();
        InetSocketAddress address = new InetSocketAddress(own.host(), own.port());
        if (address.isUnresolved()) {
            throw OpeningFailure.ofRaftPort(cluster, new UnknownHostException(own.host()));
        }
        return address;
    }

    private static void checkRoom(ClusterConfig cluster, Disk disk) throws TransientFailure {
        try {
            Files.createDirectories(NodeFiles.of(cluster).directory());
            disk.checkRoom();
        } catch (IOException failed) {
            throw OpeningFailure.ofUnwritableDisk(cluster.dataDirectory(), failed);
        }
    }

    private static RaftNode open(
            ClusterConfig cluster,
            Disk disk,
            Function<PeerRules, SocketSettings> socketsWith,
            Replica replica,
            RaftEvents events,
            LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        StoredData stored = new StoredData(files);
        prepare(cluster, files, stored);
        GrantAgesFile grantAges = new GrantAgesFile(files.grantAges(), nanoTime, Uptime::now);
        replica.learn(grantAges.read(), nanoTime.getAsLong());

        RaftGroup group = Peers.groupOf(cluster);
        Participation participation = new Participation(files, disk, replica, nanoTime);
        SocketSettings sockets = socketsWith.apply(participation);
        MemberAddresses addresses = new MemberAddresses(files.memberAddresses());
        sockets.peers().neverFallBackTo(addresses::has);
        NodeEnd end = new NodeEnd(files, events::broken);
        Surveyor surveyor = new Surveyor(sockets.peers(), group.getGroupId(), nanoTime);
        boolean mayFound = !cluster.joins() && !stored.hasData();
        PeerWatch peers = new PeerWatch(cluster, surveyor, participation, replica, end, mayFound, nanoTime);
        Leadership leadership = new Leadership(events, cluster.slot());
        RaftServer server = RaftServer.newBuilder()
                .setServerId(Peers.idOf(cluster.slot()))
                .setGroup(cluster.joins() ? Peers.withoutPeers(group) : group)
                .setStateMachine(new LockStateMachine(
                        replica, events, leadership, addresses, OpeningFailure.adviceAfterDamage(cluster), nanoTime))
                .setProperties(RaftSettings.of(cluster))
                .setParameters(sockets.parameters())
                .setThreadGroup(end.threads())
                // RECOVER also formats a directory that has no log, and keeps our own files in it.
                .setOption(StartupOption.RECOVER)
                .build();
        return opened(
                cluster,
                group,
                server,
                new NodeParts(replica, leadership, participation, surveyor, peers, disk, grantAges, end, nanoTime));
    }

    /**
     * Validates the stored data and marks a first start. The marker is written before Ratis writes anything, so that a
     * restart cannot turn an empty node into a voter. A single server needs no marker: no other node could admit it,
     * and none relies on data that it may have lost.
     */
    private static void prepare(ClusterConfig cluster, NodeFiles files, StoredData stored) throws IOException {
        files.deleteIncomingSnapshots();
        stored.check();
        if (!stored.isThere()) {
            Files.deleteIfExists(files.grantAges());
            // If the disk fills up now, Ratis leaves an empty term file, which can only be repaired from the term
            // ceiling.
            new TermCeiling(files.termCeiling()).cover(0);
            if (!cluster.isSingleServer()) {
                WholeFile.write(files.notAdmitted(), "");
            }
        }
    }

    private static RaftNode opened(ClusterConfig cluster, RaftGroup group, RaftServer server, NodeParts parts)
            throws IOException {
        try {
            server.start();
            return new RaftNode(cluster, group, server, parts);
        } catch (IOException | RuntimeException failure) {
            server.close();
            throw failure;
        }
    }
}
