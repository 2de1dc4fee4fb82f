package io.ticketing.benchmarks.comparison;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.lock.FencedLock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs three Hazelcast members in separate processes. They replicate their locks with Raft, in memory only. */
final class HazelcastLocks implements ComparedLocks {
    static final String CLUSTER = "comparison";
    private static final int FIRST_PORT = 23_701;
    static final List<String> ADDRESSES =
            IntStream.range(0, 3).mapToObj(i -> "127.0.0.1:" + (FIRST_PORT + i)).toList();
    private static final List<String> OPTIONS =
            List.of("-Dhazelcast.logging.type=none", "-Dhazelcast.phone.home.enabled=false");

    private final MemberProcesses members;
    private final HazelcastInstance client;
    private final List<FencedLock> locksOfVirtualThreads;
    private final List<FencedLock> locksOfPlatformThreads;

    private HazelcastLocks(MemberProcesses members, HazelcastInstance client) {
        this.members = members;
        this.client = client;
        this.locksOfVirtualThreads = locksNamed("virtual-", client);
        this.locksOfPlatformThreads = locksNamed("platform-", client);
    }

    private static List<FencedLock> locksNamed(String prefix, HazelcastInstance client) {
        return IntStream.range(0, ContendedLoad.KEYS)
                .mapToObj(i -> client.getCPSubsystem().getLock(prefix + i))
                .toList();
    }

    /** Starts the members, and returns when all are ready. */
    static HazelcastLocks open() throws IOException {
        MemberProcesses members = new MemberProcesses();
        List<Process> started = new ArrayList<>();
        for (int i = 0; i < ADDRESSES.size(); i++) {
            started.add(members.start(OPTIONS, HazelcastMember.class, Integer.toString(FIRST_PORT + i)));
        }
        for (Process member : started) {
            MemberProcesses.awaitReady(member);
        }
        ClientConfig config = new ClientConfig().setClusterName(CLUSTER).setProperty("hazelcast.logging.type", "none");
        config.getNetworkConfig().setAddresses(ADDRESSES);
        return new HazelcastLocks(members, HazelcastClient.newHazelcastClient(config));
    }

    @Override
    public String name() {
        return "Hazelcast 5.4.0, 3 members, Raft in memory";
    }

    @Override
    public long acquire(int key) {
        return lockOf(key).lockAndGetFence();
    }

    @Override
    public void release(int key, long fencingToken) {
        lockOf(key).unlock();
    }

    /** A lock gets slower with each thread that has ever taken it, so the two kinds of threads do not share locks. */
    private FencedLock lockOf(int key) {
        return (Thread.currentThread().isVirtual() ? locksOfVirtualThreads : locksOfPlatformThreads).get(key);
    }

    @Override
    public void close() {
        client.shutdown();
        members.close();
    }
}
