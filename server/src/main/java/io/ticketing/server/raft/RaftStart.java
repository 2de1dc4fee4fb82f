package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.raft.rpc.PeerRules;
import io.ticketing.server.raft.rpc.PeerSecurity;
import io.ticketing.server.raft.rpc.SocketSettings;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;

/** Puts a node's end of the replicated log together, from what is on its disk. */
public final class RaftStart {
    private RaftStart() {}

    /**
     * Opens the log in the node's data directory, which the caller has to itself, and joins the other nodes. Entries that
     * are on the disk are told to the events before and after this returns.
     *
     * @param replica empty; kept up to date from here on
     * @param nanoTime the node's monotonic clock
     * @throws DiskUnavailable if nothing can be written just now
     * @throws IOException with a sentence for people: the log cannot be read, or its port not be taken
     */
    public static RaftNode of(ClusterConfig cluster, Replica replica, RaftEvents events, LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        NodeEnd.checkNotRemoved(files);
        Files.createDirectories(files.directory());
        files.deleteIncomingSnapshots();
        Disk disk = new Disk(files, files.directory().toFile()::getUsableSpace, nanoTime);
        checkRoom(cluster, disk);
        try {
            return open(cluster, disk, replica, events, nanoTime);
        } catch (IOException | RuntimeException failure) {
            checkRoom(cluster, disk);
            throw OpeningFailure.of(cluster, failure);
        }
    }

    private static void checkRoom(ClusterConfig cluster, Disk disk) throws DiskUnavailable {
        try {
            disk.checkRoom();
        } catch (IOException failed) {
            throw new DiskUnavailable(cluster.dataDirectory(), failed);
        }
    }

    private static RaftNode open(
            ClusterConfig cluster, Disk disk, Replica replica, RaftEvents events, LongSupplier nanoTime)
            throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        StoredData stored = new StoredData(files);
        prepare(files, stored);
        GrantAgesFile grantAges = new GrantAgesFile(files.grantAges(), nanoTime, Uptime::now);
        replica.learn(grantAges.read(), nanoTime.getAsLong());

        RaftGroup group = Peers.groupOf(cluster);
        Participation participation = new Participation(files, disk, replica, nanoTime);
        SocketSettings sockets = socketsOf(cluster, participation, new RefusedPeerLog(nanoTime));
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
                .setStateMachine(new LockStateMachine(replica, events, leadership, addresses, nanoTime))
                .setProperties(RaftSettings.of(cluster))
                .setParameters(sockets.parameters())
                .setThreadGroup(end.threads())
                // Which formats a directory that has no log, and leaves our own files in it.
                .setOption(StartupOption.RECOVER)
                .build();
        return opened(
                cluster,
                group,
                server,
                new NodeParts(replica, leadership, participation, surveyor, peers, disk, grantAges, end, nanoTime));
    }

    /** A first start is marked before Ratis writes anything, so that no restart makes a voter of a node that knows nothing. */
    private static void prepare(NodeFiles files, StoredData stored) throws IOException {
        stored.check();
        if (!stored.isThere()) {
            Files.deleteIfExists(files.grantAges());
            WholeFile.write(files.notAdmitted(), "");
        }
    }

    private static SocketSettings socketsOf(ClusterConfig cluster, PeerRules rules, RefusedPeerLog refusals)
            throws IOException {
        HostPort own = cluster.self().raft();
        PeerSecurity security = RaftTls.of(cluster, refusals);
        return new SocketSettings(
                new InetSocketAddress(own.host(), own.port()),
                security,
                Peers.mapOf(cluster, security),
                rules,
                (peer, why) -> refusals.add(RefusedPeer.sentence(peer, why)));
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
