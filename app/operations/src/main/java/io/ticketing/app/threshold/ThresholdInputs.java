package io.ticketing.app.threshold;

import io.ticketing.app.state.Changes;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** What there is to be measured, as last seen: keys that somebody waits for, and nodes that are not seen. */
final class ThresholdInputs {
    private final Predicate<Key> passes;
    private final Map<Key, ObservedKey> contended = new HashMap<>();
    private final Map<HostPort, Long> unseenSince = new HashMap<>();
    private List<LeaderChange> leaderChanges = List.of();
    private List<NodeState> nodes = List.of();
    private boolean isLive;

    ThresholdInputs(Predicate<Key> passes) {
        this.passes = passes;
    }

    void apply(Changes changes) {
        if (changes.replaceAll()) {
            contended.clear();
        }
        changes.keys().forEach(this::put);
        changes.gone().forEach(contended::remove);
    }

    private void put(ObservedKey key) {
        if (key.waiters() > 0 && passes.test(key.key())) {
            contended.put(key.key(), key);
        } else {
            contended.remove(key.key());
        }
    }

    void apply(ConsoleState state, long nowNanos) {
        isLive = state.link().isLive();
        nodes = state.nodes().all();
        nodes.forEach(node -> {
            HostPort client = node.endpoint().client();
            if (node.isLive()) {
                unseenSince.remove(client);
            } else if (node.link() instanceof Link.Lost lost && lost.reason().equals(Link.NO_PAST)) {
                unseenSince.put(client, lastContact(state, node).orElse(nowNanos));
            } else {
                unseenSince.merge(client, lastContact(state, node).orElse(nowNanos), Math::min);
            }
        });
        unseenSince.keySet().removeIf(client -> nodes.stream()
                .noneMatch(node -> node.endpoint().client().equals(client)));
    }

    /** When the leader last heard of this node, which may be long before anybody looked. */
    private static Optional<Long> lastContact(ConsoleState state, NodeState node) {
        return state.nodes()
                .leader()
                .map(NodeState::facts)
                .flatMap(leader -> leader.figures().getFollowersList().stream()
                        .filter(follower -> follower.getSlot() == node.slot())
                        .findAny()
                        .map(follower -> leader.figuresNanos()
                                - TimeUnit.MILLISECONDS.toNanos(follower.getSinceContactMillis())));
    }

    /** Of a node that is not seen. */
    long unseenSince(HostPort client) {
        return Objects.requireNonNull(unseenSince.get(client));
    }

    Optional<ObservedKey> contended(Key key) {
        return Optional.ofNullable(contended.get(key));
    }

    /** When another node took over, each time since the last call. */
    List<Long> newLeaderChanges(ConsoleState state) {
        List<LeaderChange> now = state.nodes().leadership().changes();
        if (now.equals(leaderChanges)) {
            return List.of();
        }
        List<LeaderChange> before = leaderChanges;
        leaderChanges = now;
        return now.stream()
                .takeWhile(change -> before.isEmpty() || !change.isSameAs(before.getFirst()))
                .filter(change -> !change.isFirst())
                .map(LeaderChange::atNanos)
                .toList();
    }

    /** Whether what is known of keys is of now. */
    boolean isLive() {
        return isLive;
    }

    void forEachContended(Consumer<ObservedKey> visitor) {
        contended.values().forEach(visitor);
    }

    /** The client address of each, and since when it is not seen. One that is being read is left out, but its time runs on: it may be lost each time. */
    void forEachUnseen(BiConsumer<HostPort, Long> visitor) {
        nodes.stream()
                .filter(node -> !node.link().isReading())
                .map(node -> node.endpoint().client())
                .filter(unseenSince::containsKey)
                .forEach(client -> visitor.accept(client, unseenSince(client)));
    }
}
