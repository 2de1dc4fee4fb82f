package io.ticketing.benchmarks.comparison;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.slf4j.LoggerFactory;

/** Runs three ZooKeeper nodes in separate processes, with their logs synced to disk, and uses Curator's locks. */
final class ZooKeeperLocks implements ComparedLocks {
    private static final int SIZE = 3;
    private static final int FIRST_CLIENT_PORT = 23_801;
    private static final int FIRST_PEER_PORT = 23_811;
    private static final int FIRST_ELECTION_PORT = 23_821;
    private static final int STARTUP_TIMEOUT_SECONDS = 90;

    private final MemberProcesses members;
    private final CuratorFramework client;
    /**
     * Each thread has its own mutexes, as separate processes would. Threads that share a mutex all wake up at each
     * release and query ZooKeeper one after another. A long queue is then served more slowly than a short one, until
     * all threads wait for the same key.
     */
    @SuppressWarnings("ThreadLocalUsage") // The mutexes belong to this client.
    private final ThreadLocal<List<Mutex>> mutexes;

    private ZooKeeperLocks(MemberProcesses members, CuratorFramework client) {
        this.members = members;
        this.client = client;
        this.mutexes = ThreadLocal.withInitial(() -> IntStream.range(0, ContendedLoad.KEYS)
                .mapToObj(i -> new Mutex(client, "/bench-" + i))
                .toList());
    }

    /**
     * A mutex that exposes the sequence number of its holder's znode. That number increases with each acquire, so it
     * serves as the fencing token.
     */
    private static final class Mutex extends InterProcessMutex {
        Mutex(CuratorFramework client, String path) {
            super(client, path);
        }

        long sequenceNumber() {
            String path = getLockPath();
            return 1 + Long.parseLong(path.substring(path.lastIndexOf('-') + 1));
        }
    }

    /** Starts the nodes, and returns when the client is connected. */
    static ZooKeeperLocks open(Path directory) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger("org.apache")).setLevel(Level.OFF);
        MemberProcesses members = new MemberProcesses();
        for (int i = 0; i < SIZE; i++) {
            members.start(
                    ProcessBuilder.Redirect.DISCARD,
                    List.of(),
                    QuorumPeerMain.class,
                    writeConfiguration(directory, i).toString());
        }
        CuratorFramework client =
                CuratorFrameworkFactory.newClient(addresses(FIRST_CLIENT_PORT, ","), new RetryNTimes(100, 100));
        client.start();
        if (!client.blockUntilConnected(STARTUP_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            members.close();
            throw new IOException("ZooKeeper does not answer. Check that its ports are free.");
        }
        for (int key = 0; key < ContendedLoad.KEYS; key++) {
            createParentNode(client, "/bench-" + key);
        }
        return new ZooKeeperLocks(members, client);
    }

    /**
     * Creates a persistent parent znode for a lock. ZooKeeper would delete Curator's own parent znode when it is empty,
     * and the sequence numbers would start again.
     */
    private static void createParentNode(CuratorFramework client, String path) {
        call(() -> client.create().forPath(path).length());
    }

    private static String addresses(int firstPort, String separator) {
        return IntStream.range(0, SIZE)
                .mapToObj(i -> "127.0.0.1:" + (firstPort + i))
                .collect(Collectors.joining(separator));
    }

    private static Path writeConfiguration(Path directory, int slot) throws IOException {
        Path data = Files.createDirectories(directory.resolve("zookeeper-" + slot));
        Files.writeString(data.resolve("myid"), Integer.toString(slot));
        String peers = IntStream.range(0, SIZE)
                .mapToObj(i -> "server." + i + "=127.0.0.1:" + (FIRST_PEER_PORT + i) + ":" + (FIRST_ELECTION_PORT + i))
                .collect(Collectors.joining("\n"));
        return Files.writeString(
                data.resolve("zoo.cfg"),
                """
                tickTime=2000
                initLimit=10
                syncLimit=5
                maxClientCnxns=0
                admin.enableServer=false
                clientPortAddress=127.0.0.1
                clientPort=%d
                dataDir=%s
                %s
                """
                        .formatted(FIRST_CLIENT_PORT + slot, data, peers));
    }

    @Override
    public String name() {
        return "ZooKeeper 3.9 with Curator, 3 nodes, synced to disk";
    }

    @Override
    public long acquire(int key) {
        return call(() -> {
            Mutex mutex = mutexes.get().get(key);
            mutex.acquire();
            return mutex.sequenceNumber();
        });
    }

    @Override
    public void release(int key, long fencingToken) {
        call(() -> {
            mutexes.get().get(key).release();
            return fencingToken;
        });
    }

    private interface CuratorCall {
        long run() throws Exception;
    }

    private static long call(CuratorCall request) {
        try {
            return request.run();
        } catch (Exception failure) {
            throw new IllegalStateException("The ZooKeeper request failed.", failure);
        }
    }

    @Override
    public void close() {
        client.close();
        members.close();
    }
}
