package io.ticketing.benchmarks.comparison;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.maintenance.StatusResponse;
import io.ticketing.benchmarks.EtcdPlan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReferenceArray;

/** Runs three etcd nodes in separate processes, with their logs synced to disk, and uses etcd's lock service. */
final class EtcdLocks implements ComparedLocks {
    private static final int FIRST_PORT = 23_901;
    private static final int STARTUP_TIMEOUT_SECONDS = 60;
    private static final long LEASE_SECONDS = 7_200;

    private final MemberProcesses members;
    private final Client client;
    /** There is one lease for each thread, because a lease can be in a lock's queue only once. */
    private final BlockingQueue<Long> leases = new ArrayBlockingQueue<>(ContendedLoad.THREADS);

    private final AtomicReferenceArray<Held> held = new AtomicReferenceArray<>(ContendedLoad.KEYS);

    /** The etcd key that represents a held lock, and its lease. */
    private record Held(ByteSequence ownershipKey, long lease) {}

    private EtcdLocks(MemberProcesses members, Client client) {
        this.members = members;
        this.client = client;
    }

    /** Starts the nodes, and returns when they answer requests. */
    static EtcdLocks open(String program, Path directory) throws IOException, InterruptedException {
        EtcdPlan plan = new EtcdPlan(program, FIRST_PORT, directory);
        Path log = directory.resolve("etcd.log");
        MemberProcesses members = new MemberProcesses();
        for (int i = 0; i < EtcdPlan.SIZE; i++) {
            members.startListening(new ProcessBuilder(plan.command(i)), plan.client(i), log);
        }
        try {
            return connect(plan.clientUrls(), members);
        } catch (ExecutionException | TimeoutException notServed) {
            members.close();
            throw new IOException("etcd does not answer. Its output is in " + log + ".", notServed);
        }
    }

    /** Connects to nodes that are already running. Closing the result stops {@code members}. */
    static EtcdLocks connect(List<String> urls, MemberProcesses members)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        EtcdLocks locks = new EtcdLocks(members, connectToLeader(urls));
        locks.lease();
        return locks;
    }

    /** A follower would forward each write to the leader. A node answers clients only once its cluster has a leader. */
    private static Client connectToLeader(List<String> urls)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        for (String address : urls) {
            Client client = Client.builder().endpoints(address).build();
            StatusResponse status =
                    client.getMaintenanceClient().statusMember(address).get(STARTUP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (status.getLeader() == status.getHeader().getMemberId()) {
                return client;
            }
            client.close();
        }
        throw new IOException("etcd changed its leader while starting. Repeat the run on a quiet machine.");
    }

    private void lease() throws InterruptedException, ExecutionException, TimeoutException {
        for (int i = 0; i < ContendedLoad.THREADS; i++) {
            leases.add(client.getLeaseClient()
                    .grant(LEASE_SECONDS)
                    .get(STARTUP_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .getID());
        }
    }

    @Override
    public String name() {
        return "etcd, 3 nodes, synced to disk";
    }

    @Override
    public long acquire(int key) throws InterruptedException {
        long lease = leases.take();
        ByteSequence name = ByteSequence.from(ContendedLoad.KEY_NAMES.get(key), StandardCharsets.UTF_8);
        LockResponse granted = ComparedLocks.await(client.getLockClient().lock(name, lease));
        held.set(key, new Held(granted.getKey(), lease));
        return granted.getHeader().getRevision();
    }

    @Override
    public void release(int key, long fencingToken) throws InterruptedException {
        Held mine = held.get(key);
        var _ = ComparedLocks.await(client.getLockClient().unlock(mine.ownershipKey()));
        leases.add(mine.lease());
    }

    @Override
    public void close() {
        client.close();
        members.close();
    }
}
