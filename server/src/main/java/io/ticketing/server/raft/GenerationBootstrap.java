package io.ticketing.server.raft;

import io.ticketing.net.BlockingDialer;
import io.ticketing.protocol.HostPort;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.server.loop.Clocks;
import io.ticketing.server.replica.GrantTimes;
import io.ticketing.server.replica.Replica;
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
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Starts a new generation of a cluster, which means a fresh start that nodes with older data can never take part in. It
 * does so by rewriting the data of one stopped node, which becomes the only member.
 *
 * <p>An instance locks the data directory until it is closed, and changes no data before {@link #write}. It is not
 * thread-safe. Times are from {@link System#nanoTime()}.
 */
public final class GenerationBootstrap implements AutoCloseable {
    private static final String ROOT = "root";
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

    private final ClusterConfig cluster;
    private final DataDirectory directory;
    private final Replica replica = new Replica();
    /**
     * The data directory, or its nearest ancestor that already existed. The user who owns this directory should own all
     * new files.
     */
    private final Path ownersFolder;

    private List<Integer> unresponsiveSlots = List.of();
    private long term;
    private OptionalLong lostCommit = OptionalLong.empty();

    private GenerationBootstrap(ClusterConfig cluster, Path ownersFolder) throws IOException {
        this.cluster = cluster;
        this.ownersFolder = ownersFolder;
        this.directory = DataDirectory.open(cluster);
    }

    /**
     * Prepares to bootstrap a cluster without any data.
     *
     * @throws IOException with a message for the user if the node is running, or if it or any reachable node has data
     */
    public static GenerationBootstrap founding(ClusterConfig cluster) throws IOException {
        return open(cluster, false);
    }

    /**
     * Prepares to recover a cluster from this node's data.
     *
     * @throws IOException with a message for the user if the node is running, its data is missing or damaged, or
     *     another reachable node has data
     */
    public static GenerationBootstrap recovering(ClusterConfig cluster) throws IOException {
        return open(cluster, true);
    }

    private static GenerationBootstrap open(ClusterConfig cluster, boolean fromOwnData) throws IOException {
        List<Path> made = new ArrayList<>(DataDirectory.ownFilesIn(cluster.dataDirectory()));
        Path there = cluster.dataDirectory().toAbsolutePath();
        for (; Files.notExists(there) && there.getParent() != null; there = there.getParent()) {
            made.add(there);
        }
        GenerationBootstrap generation = new GenerationBootstrap(cluster, there);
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
        StorageValidator stored = new StorageValidator(files);
        if (stored.hasData() != fromOwnData) {
            throw new IOException(cluster.dataDirectory()
                    + (fromOwnData
                            ? " has no data to recover. Run this on a node that has data, or start an empty"
                                    + " cluster with \"members found\"."
                            : " already has data of a cluster. Start the node, or rebuild the cluster from"
                                    + " this node's data with \"members recover\"."));
        }
        TermIndex last;
        try {
            last = stored.replay(replica, System.nanoTime());
        } catch (CorruptDataException damaged) {
            throw new IOException(damaged.getMessage() + ". Recover from another node, or from a backup.", damaged);
        }
        term = last.getTerm();
        long committed = new CommitMark(cluster.dataDirectory()).read();
        if (committed > last.getIndex()) {
            lostCommit = OptionalLong.of(committed);
        }
        replica.mergeGrantTimes(grantAgesIn(files).read(), System.nanoTime());
    }

    private static GrantAgesFile grantAgesIn(NodeFiles files) {
        return new GrantAgesFile(files.grantAges(), System::nanoTime, Uptime::now);
    }

    /**
     * Fails if another node is running with data, because that node could keep granting locks alongside the newly
     * bootstrapped cluster.
     */
    private void checkOthers() throws IOException {
        try (ClusterAdmin admin = ClusterAdmin.of(cluster)) {
            ClusterStatus others = admin.pollStatus();
            Optional<String> outdated = others.outdatedNodes();
            if (outdated.isPresent()) {
                throw new IOException(outdated.get());
            }
            if (others.leader().isPresent()) {
                throw new IOException("The cluster has a leader, at slot "
                        + others.leader().get().slot()
                        + ", and does not need a new generation. Start this node. If it has no data, it will"
                        + " copy the data from the other nodes.");
            }
            List<Integer> running = others.nodes().stream()
                    .filter(PeerStatus::hasData)
                    .map(PeerStatus::slot)
                    .toList();
            if (!running.isEmpty()) {
                throw new IOException("The nodes at slots " + running
                        + " are running and have data. Stop them, and run \"members recover\" on the node"
                        + " with the most recent data.");
            }
            unresponsiveSlots = IntStream.range(0, cluster.nodes().size())
                    .filter(slot -> slot != cluster.slot() && others.node(slot).isEmpty())
                    .filter(slot -> acceptsConnections(cluster.raftAddressToDial(slot)))
                    .boxed()
                    .toList();
        }
    }

    private static boolean acceptsConnections(HostPort address) {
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
     * Returns the slots whose address accepted a connection but did not answer. That may be a paused node, a node with
     * other TLS settings, or just a proxy. Bootstrapping the cluster anew would permanently exclude such a node.
     */
    public List<Integer> unresponsiveSlots() {
        return unresponsiveSlots;
    }

    /**
     * Returns the locks that were recovered from this node's data. The state is empty when a cluster is founded without
     * data.
     */
    public Replica.Copy recoveredState() {
        return replica.copy();
    }

    /**
     * Returns the term of this node's last entry. The most up-to-date node has the highest term and then the highest
     * index.
     */
    public long lastTerm() {
        return term;
    }

    /** Returns the last entry that this node is known to have committed, if its data ends before that entry. */
    public OptionalLong lostCommit() {
        return lostCommit;
    }

    /**
     * Writes the data with which this node starts the new cluster. If the write is interrupted, the old data remains
     * complete, either in place or in a backup directory.
     *
     * @param holders the initial holders, no two of which have the same key
     * @param aboveToken an unsigned fencing token; new tokens are above it, above the holders' tokens and above all
     *     tokens that this node knows
     * @return the directory to which the old data was moved, if there was any
     */
    public Optional<Path> write(List<InitialHolder> holders, long aboveToken) throws IOException {
        long highestToken = Stream.concat(
                        holders.stream().map(InitialHolder::fencingToken),
                        Stream.of(aboveToken, replica.highestToken()))
                .max(Long::compareUnsigned)
                .orElseThrow();
        StagedData staged = new StagedData(cluster);
        fill(staged, Replica.Copy.of(replica.progress().appliedIndex() + 1, highestToken, holders));
        Optional<Path> kept = staged.install();
        directory.acceptNewData();
        try (Stream<Path> all = Files.walk(cluster.dataDirectory().toRealPath())) {
            giveToOwner(all.toList());
        }
        return kept;
    }

    private void fill(StagedData staged, Replica.Copy state) throws IOException {
        long firstTerm = Generations.firstTermAfter(term, Clocks.system().since2026());
        long index = state.progress().appliedIndex();
        staged.writeSnapshot(TermIndex.valueOf(firstTerm, index), state);
        RaftMetadataFiles metadata = staged.metadata();
        metadata.writeTerm(firstTerm);
        RaftPeer self = RaftPeers.peer(cluster.slot(), cluster.self().raft());
        metadata.writeMembers(LogEntryProto.newBuilder()
                .setTerm(firstTerm)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(self.getRaftPeerProto()))
                .build());
        grantAgesIn(staged.files()).write(GrantTimes.of(state.holders(), System.nanoTime()));
    }

    /**
     * If this process runs as root, changes the files' owner to the user who owns the data directory. Operators often
     * run this command as root, while the node runs as its own user.
     */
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
