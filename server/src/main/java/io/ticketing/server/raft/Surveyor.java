package io.ticketing.server.raft;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.NodeInfo;
import io.ticketing.server.raft.rpc.PeerMap;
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
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;

/** Requests the status of several nodes in parallel. This class is thread-safe. */
final class Surveyor {
    private static final int TIMEOUT_MILLIS = 3_000;

    private final PeerMap peers;
    private final RaftGroupId group;
    private final LongSupplier nanoTime;

    Surveyor(PeerMap peers, RaftGroupId group, LongSupplier nanoTime) {
        this.peers = peers;
        this.group = group;
        this.nanoTime = nanoTime;
    }

    /** Polls the nodes and waits for all of them, for a few seconds at most. */
    Survey ask(Collection<Integer> slots) {
        return of(slots.stream().map(this::askAside).toList());
    }

    /** Polls the nodes and returns the answers that arrive within the given time. */
    Survey askWithin(Collection<Integer> slots, long millis) {
        return of(slots.stream()
                .map(slot -> askAside(slot).completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS))
                .toList());
    }

    private CompletableFuture<Optional<SurveyedNode>> askAside(int slot) {
        return CompletableFuture.supplyAsync(() -> ask(slot), Thread::startVirtualThread);
    }

    private static Survey of(List<CompletableFuture<Optional<SurveyedNode>>> answers) {
        return new Survey(
                answers.stream().flatMap(answer -> answer.join().stream()).toList());
    }

    /** Polls the nodes like {@link #ask}, and then polls any members that the answers reveal at other addresses. */
    Survey discover(Collection<Integer> slots, Predicate<Integer> isWanted) {
        Map<Integer, Optional<HostPort>> tried = new HashMap<>();
        slots.stream().filter(isWanted).forEach(slot -> tried.put(slot, peers.addressOf(Peers.idOf(slot))));
        Survey first = ask(tried.keySet());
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
        return new Survey(Stream.concat(first.nodes().stream(), ask(elsewhere).nodes().stream())
                .toList());
    }

    /** Adds the status of the members in {@code survey} whose slot or address differs from the known members. */
    Survey withNewMembers(Survey survey, Map<Integer, RaftPeer> known) {
        List<SurveyedNode> nodes = new ArrayList<>(survey.nodes());
        survey.members().forEach((slot, member) -> {
            RaftPeer before = known.get(slot);
            if (before == null || !before.getAddress().equals(member.getAddress())) {
                askAt(member).ifPresent(nodes::add);
            }
        });
        return new Survey(List.copyOf(nodes));
    }

    private Optional<SurveyedNode> askAt(RaftPeer member) {
        try {
            return Optional.of(SurveyedNode.of(peers.infoAt(member, group, TIMEOUT_MILLIS), nanoTime.getAsLong()));
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }

    private Optional<SurveyedNode> ask(int slot) {
        Optional<HostPort> address = peers.addressOf(Peers.idOf(slot));
        Optional<SurveyedNode> answer = askAtAddressOf(slot).filter(node -> node.slot() == slot);
        if (answer.isEmpty()) {
            address.ifPresent(wrong -> peers.tryOtherThan(Peers.idOf(slot), wrong));
        }
        return answer;
    }

    /**
     * Returns whether the node's host refuses or closes the connection. A timeout does not count, because a silent node
     * may still be running.
     */
    boolean isPortClosed(int slot) {
        try {
            var _ = peers.info(Peers.idOf(slot), group, TIMEOUT_MILLIS);
            return false;
        } catch (IOException failure) {
            // A proxy in front of the port accepts the connection and then closes it.
            return Causes.find(SocketException.class, failure).isPresent()
                    || Causes.find(EOFException.class, failure).isPresent();
        }
    }

    /**
     * Returns the status of whichever node of this cluster listens at the slot's address, even if it has another slot.
     */
    Optional<SurveyedNode> askAtAddressOf(int slot) {
        try {
            NodeInfo info = peers.info(Peers.idOf(slot), group, TIMEOUT_MILLIS);
            return Optional.of(SurveyedNode.of(info, nanoTime.getAsLong()));
        } catch (IOException noAnswer) {
            return Optional.empty();
        }
    }
}
