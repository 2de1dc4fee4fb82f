package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.net.BlockingDialer;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/**
 * Begins a new generation of a cluster on the disk of one node, which is stopped, and which is then the only member. Nodes with data of the
 * generation before can never take part in it. Has the data directory to itself until it is closed, and changes no data before
 * {@link #write}. Used by one thread; instants are those of {@link System#nanoTime()}.
 */
public final class NewGeneration implements AutoCloseable {
    private static final String ROOT = "root";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final ClusterConfig cluster;
    private final DataDirectory directory;
    private final Replica replica = new Replica();
    /** The data directory, or the folder that it is made in. */
    private final Path ownersFolder;

    private List<Integer> unheard = List.of();
    private long term;

    private NewGeneration(ClusterConfig cluster, Path ownersFolder) throws IOException {
        this.cluster = cluster;
        this.ownersFolder = ownersFolder;
        this.directory = DataDirectory.open(cluster);
    }

    /**
     * From nothing.
     *
     * @throws IOException with a sentence for people: the node runs, or it or a node that answers has data
     */
    public static NewGeneration founding(ClusterConfig cluster) throws IOException {
        return open(cluster, false);
    }

    /**
     * From what this node has.
     *
     * @throws IOException with a sentence for people: the node runs, its data are missing or damaged, or a node that answers has data
     */
    public static NewGeneration recovering(ClusterConfig cluster) throws IOException {
        return open(cluster, true);
    }

    private static NewGeneration open(ClusterConfig cluster, boolean fromOwnData) throws IOException {
        List<Path> made = new ArrayList<>(DataDirectory.ownFilesIn(cluster.dataDirectory()));
        Path there = cluster.dataDirectory().toAbsolutePath();
        for (; Files.notExists(there) && there.getParent() != null; there = there.getParent()) {
            made.add(there);
        }
        NewGeneration generation = new NewGeneration(cluster, there);
        try {
            generation.giveToOwner(made);
            generation.read(fromOwnData);
            generation.checkOthers();
            return generation;
        } catch (IOException | RuntimeException failure) {
            generation.close();
            throw failure;
        }
    }

    private void read(boolean fromOwnData) throws IOException {
        NodeFiles files = NodeFiles.of(cluster);
        StoredData stored = new StoredData(files);
        if (stored.hasData() != fromOwnData) {
            throw new IOException(
                    cluster.dataDirectory()
                            + (fromOwnData
                                    ? " has no data to recover. Run this on a node that has some, or begin without any: \"members found\"."
                                    : " has data of a cluster already. Start the node, or go on from its data alone: \"members recover\"."));
        }
        try {
            term = stored.replay(replica, System.nanoTime());
        } catch (DamagedData damaged) {
            throw new IOException(damaged.getMessage() + ". Recover from another node, or from a backup.", damaged);
        }
        replica.learn(grantAgesIn(files).read(), System.nanoTime());
    }

    private static GrantAgesFile grantAgesIn(NodeFiles files) {
        return new GrantAgesFile(files.grantAges(), System::nanoTime, Uptime::now);
    }

    /** Nodes that run with data could go on granting beside the new generation. */
    private void checkOthers() throws IOException {
        try (ClusterAdmin admin = ClusterAdmin.of(cluster)) {
            Survey others = admin.survey();
            if (others.leader().isPresent()) {
                throw new IOException(
                        "The cluster has a leader, at slot "
                                + others.leader().get().slot()
                                + ", and needs no new generation. Start this node; without data it learns all from the others.");
            }
            List<Integer> running = others.nodes().stream()
                    .filter(SurveyedNode::hasData)
                    .map(SurveyedNode::slot)
                    .toList();
            if (!running.isEmpty()) {
                throw new IOException("The nodes at slots " + running
                        + " run and have data. Stop them, and run \"members recover\" on the node that knows most.");
            }
            unheard = IntStream.range(0, cluster.nodes().size())
                    .filter(slot -> slot != cluster.slot() && others.node(slot).isEmpty())
                    .filter(slot -> takesConnections(cluster.logFromHere(slot)))
                    .boxed()
                    .toList();
        }
    }

    private static boolean takesConnections(HostPort address) {
        try {
            List<InetAddress> addresses = List.of(InetAddress.getAllByName(address.host()));
            return BlockingDialer.connect(addresses, address.port(), CONNECT_TIMEOUT, (one, millis) -> {
                try (Socket socket = new Socket()) {
                    socket.connect(one, millis);
                    return true;
                }
            });
        } catch (IOException nobody) {
            return false;
        }
    }

    /**
     * The slots where something takes connections and did not answer: a node that is paused or wants other TLS, or only a proxy.
     * The new generation would end such a node for good.
     */
    public List<Integer> unheard() {
        return unheard;
    }

    /** What this node's data tell: nothing for a founding. */
    public Replica.Copy known() {
        return replica.copy();
    }

    /** Of the last entry in this node's data. The node with the highest, and then the highest index, knows most. */
    public long lastTerm() {
        return term;
    }

    /**
     * Writes the new generation; an interruption leaves the old data whole, in their place or beside it.
     *
     * @param holders who holds keys at its beginning, no two the same key
     * @param aboveToken unsigned; its tokens lie above this, the holders' and all that this node knows of
     * @return where the data of before are kept, if there were any
     */
    public Optional<Path> write(List<InitialHolder> holders, long aboveToken) throws IOException {
        long highestToken = Stream.concat(
                        holders.stream().map(InitialHolder::fencingToken),
                        Stream.of(aboveToken, replica.highestToken()))
                .max(Long::compareUnsigned)
                .orElseThrow();
        Path current = NodeFiles.of(cluster).directory();
        NodeFiles staged = new NodeFiles(Files.createTempDirectory(cluster.dataDirectory(), "new-history-"));
        fill(staged, Replica.Copy.of(replica.progress().appliedIndex() + 1, highestToken, holders));
        Files.createDirectories(RaftSettings.directoryOf(cluster));
        Optional<Path> kept = Optional.empty();
        if (Files.exists(current)) {
            Path aside = Files.createTempDirectory(cluster.dataDirectory(), "given-up-");
            Files.move(current, aside.resolve(current.getFileName()));
            kept = Optional.of(aside);
        }
        Files.move(staged.directory(), current);
        WholeFile.flushDirectory(RaftSettings.directoryOf(cluster));
        try (Stream<Path> all = Files.walk(cluster.dataDirectory().toRealPath())) {
            giveToOwner(all.toList());
        }
        return kept;
    }

    private void fill(NodeFiles files, Replica.Copy state) throws IOException {
        long firstTerm = Generations.firstTermAfter(term, Clocks.system().since2026());
        long index = state.progress().appliedIndex();
        Path snapshot = Files.createDirectory(files.snapshots())
                .resolve(SimpleStateMachineStorage.getSnapshotFileName(firstTerm, index));
        WholeFile.write(snapshot, out -> SnapshotCodec.write(state, out));
        Metadata metadata = new Metadata(Files.createDirectory(files.log()));
        metadata.writeTerm(firstTerm);
        RaftPeer self = Peers.peer(cluster.slot(), cluster.self().raft());
        metadata.writeMembers(LogEntryProto.newBuilder()
                .setTerm(firstTerm)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self.getRaftPeerProto()))
                .build());
        grantAgesIn(files).write(GrantTimes.of(state.holders(), System.nanoTime()));
    }

    /** An operator does this as root, and the node runs as a user of its own. */
    private void giveToOwner(List<Path> files) throws IOException {
        if (!ROOT.equals(System.getProperty("user.name"))) {
            return;
        }
        UserPrincipal owner = Files.getOwner(ownersFolder);
        if (owner.getName().equals(ROOT)) {
            return;
        }
        for (Path file : files) {
            Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                    .setOwner(owner);
        }
    }

    @Override
    public void close() throws IOException {
        directory.close();
    }
}
