package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.NodeInfo;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.RemoteLeader;
import io.ticketing.tls.Causes;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.util.function.CheckedSupplier;

/** Requests the status of several nodes in parallel. This class is thread-safe. */
final class ClusterStatusClient {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final PeerMap peers;
    private final RaftGroupId group;
    private final LongSupplier nanoTime;

    ClusterStatusClient(PeerMap peers, RaftGroupId group, LongSupplier nanoTime) {
        this.peers = peers;
        this.group = group;
        this.nanoTime = nanoTime;
    }

    /** Polls the nodes and waits for all of them, for a few seconds at most. */
    ClusterStatus poll(Collection<Integer> slots) {
        return of(slots.stream().map(this::pollAsync).toList());
    }

    /** Polls the nodes and returns the answers that arrive within the given time. */
    ClusterStatus pollWithin(Collection<Integer> slots, long millis) {
        return of(slots.stream()
                .map(slot -> pollAsync(slot).completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS))
                .toList());
    }

    /**
     * Polls the other members without blocking. The result is true as soon as those whose answers pass the test make a
     * majority with this node, so that a silent node delays nothing. Otherwise it is false within a few seconds.
     */
    CompletableFuture<Boolean> hasMajority(Collection<Integer> others, Predicate<PeerStatus> test) {
        CompletableFuture<Boolean> enough = new CompletableFuture<>();
        AtomicInteger missing = new AtomicInteger(RaftPeers.neededAmong(others));
        CompletableFuture<?>[] polls = others.stream()
                .map(slot -> pollAsync(slot).thenAccept(answer -> {
                    if (answer.filter(test).isPresent() && missing.decrementAndGet() == 0) {
                        enough.complete(true);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        var _ = CompletableFuture.allOf(polls).whenComplete((_, _) -> enough.complete(missing.get() <= 0));
        return enough;
    }

    /** Returns a client for admin requests to the leader at this slot. */
    RemoteLeader leaderAt(int slot) {
        return new RemoteLeader(peers, group, RaftPeers.idOf(slot));
    }

    /** Polls one node without blocking. The result is empty within a few seconds if the node does not answer. */
    CompletableFuture<Optional<PeerStatus>> pollAsync(int slot) {
        return CompletableFuture.supplyAsync(() -> poll(slot), Thread::startVirtualThread);
    }

    private static ClusterStatus of(List<CompletableFuture<Optional<PeerStatus>>> answers) {
        return new ClusterStatus(
                answers.stream().flatMap(answer -> answer.join().stream()).toList());
    }

    /**
     * Polls the nodes like {@link #poll}. If the answers name members that were not polled, or give another address for
     * a node that did not answer, it then polls those too.
     */
    ClusterStatus discover(Collection<Integer> slots, Predicate<Integer> isWanted) {
        Map<Integer, Optional<HostPort>> tried = new HashMap<>();
        slots.stream().filter(isWanted).forEach(slot -> tried.put(slot, peers.addressOf(RaftPeers.idOf(slot))));
        ClusterStatus first = poll(tried.keySet());
        peers.add(first.members().values());
        List<Integer> elsewhere = new ArrayList<>();
        first.members().forEach((slot, member) -> {
            Optional<HostPort> failed = tried.getOrDefault(slot, Optional.empty());
            if (isWanted.test(slot) && first.node(slot).isEmpty()) {
                failed.ifPresent(address -> peers.tryOtherThan(member.getId(), address));
                if (!peers.addressOf(member.getId()).equals(failed)) {
                    elsewhere.add(slot);
                }
            }
        });
        return new ClusterStatus(Stream.concat(first.nodes().stream(), poll(elsewhere).nodes().stream())
                .toList());
    }

    /**
     * Polls each member that {@code status} names but that is missing from {@code known} or has another address there.
     * Returns {@code status} with their answers added.
     */
    ClusterStatus withNewMembers(ClusterStatus status, Map<Integer, RaftPeer> known) {
        List<PeerStatus> nodes = new ArrayList<>(status.nodes());
        status.members().forEach((slot, member) -> {
            RaftPeer before = known.get(slot);
            if (before == null || !before.getAddress().equals(member.getAddress())) {
                pollAt(member).ifPresent(nodes::add);
            }
        });
        return new ClusterStatus(List.copyOf(nodes));
    }

    private Optional<PeerStatus> pollAt(RaftPeer member) {
        try {
            return Optional.of(timed(() -> peers.infoAt(member, group, TIMEOUT_MILLIS)));
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    private Optional<PeerStatus> poll(int slot) {
        Optional<HostPort> address = peers.addressOf(RaftPeers.idOf(slot));
        Optional<PeerStatus> answer = pollAtAddressOf(slot).filter(status -> status.slot() == slot);
        if (answer.isEmpty()) {
            address.ifPresent(wrong -> peers.tryOtherThan(RaftPeers.idOf(slot), wrong));
        }
        return answer;
    }

    /**
     * Polls the nodes without blocking, and leaves out those whose port is closed. The result is empty if any other node
     * does not answer, because a silent node may still be running.
     */
    CompletableFuture<Optional<ClusterStatus>> pollRunning(Collection<Integer> slots) {
        return CompletableFuture.supplyAsync(() -> running(slots), Thread::startVirtualThread);
    }

    private Optional<ClusterStatus> running(Collection<Integer> slots) {
        List<PeerStatus> running = new ArrayList<>();
        for (int slot : slots) {
            try {
                PeerStatus answer = statusAtAddressOf(slot);
                if (answer.slot() != slot) {
                    return Optional.empty();
                }
                running.add(answer);
            } catch (IOException failure) {
                if (!showsClosedPort(failure)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of(new ClusterStatus(List.copyOf(running)));
    }

    /** A proxy in front of a closed port accepts the connection and then closes it. */
    private static boolean showsClosedPort(IOException failure) {
        return Causes.find(SocketException.class, failure).isPresent()
                || Causes.find(EOFException.class, failure).isPresent();
    }

    /**
     * Returns the status of whichever node of this cluster listens at the address of the given slot, even if that node
     * has another number.
     */
    Optional<PeerStatus> pollAtAddressOf(int slot) {
        try {
            return Optional.of(statusAtAddressOf(slot));
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    private PeerStatus statusAtAddressOf(int slot) throws IOException {
        return timed(() -> peers.info(RaftPeers.idOf(slot), group, TIMEOUT_MILLIS));
    }

    private PeerStatus timed(CheckedSupplier<NodeInfo, IOException> request) throws IOException {
        long askedNanos = nanoTime.getAsLong();
        NodeInfo info = request.get();
        return PeerStatus.of(info, askedNanos, nanoTime.getAsLong());
    }
}
