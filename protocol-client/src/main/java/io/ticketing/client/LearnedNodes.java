package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The addresses that a client has learned with its {@link NodeFinder}. Behind a tunnel or NAT, a cluster's own addresses
 * can lead nowhere or to another server, which would grant keys that are held. Use it only on the client's event loop.
 */
final class LearnedNodes {
    /** How long a learned address has to answer, and how much longer requests wait after something was learned. */
    static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final int MIN_CLUSTER_NODES = 3;

    private final ClientRuntime runtime;
    private final List<HostPort> given;
    private final Optional<NodeFinder> finder;
    private final Consumer<HostPort> onLearned;
    private final Set<HostPort> learned = new HashSet<>();
    private boolean hasLookedAhead;
    private boolean hasMissedLeader;
    private int runningLookUps;
    private long busyUntilNanos;

    LearnedNodes(
            ClientRuntime runtime, List<HostPort> given, Optional<NodeFinder> finder, Consumer<HostPort> onLearned) {
        this.runtime = runtime;
        this.given = given;
        this.finder = finder;
        this.onLearned = onLearned;
        this.busyUntilNanos = runtime.now();
    }

    /** Notes that the server at this address is a node of a cluster. */
    void clusterSeen(HostPort from) {
        if (given.size() < MIN_CLUSTER_NODES && !hasLookedAhead && !hasMissedLeader) {
            hasLookedAhead = true;
            finder.ifPresent(present -> lookUp(present, from, false));
        }
    }

    /** Notes that no known address leads to the leader. */
    void leaderMissing(HostPort from) {
        if (!hasMissedLeader) {
            hasMissedLeader = true;
            finder.ifPresent(present -> lookUp(present, from, true));
        }
    }

    private void lookUp(NodeFinder present, HostPort from, boolean isNeeded) {
        runningLookUps++;
        var unused = present.lookUp(isNeeded)
                .exceptionally(failure -> List.of())
                .thenAcceptAsync(
                        nodes -> {
                            runningLookUps--;
                            nodes.stream()
                                    .filter(node -> present.allows(from, node))
                                    .forEach(this::learn);
                        },
                        runtime.loop());
    }

    private void learn(HostPort node) {
        if (!isKnown(node)) {
            learned.add(node);
            busyUntilNanos = runtime.now() + PATIENCE.toNanos();
            onLearned.accept(node);
        }
    }

    private boolean isKnown(HostPort address) {
        return given.contains(address) || learned.contains(address);
    }

    /** Returns whether the server at this address must show that it belongs to the cluster before it gets a request. */
    boolean needsProof(HostPort address) {
        return learned.contains(address);
    }

    /** Returns whether a node of this cluster would announce this leader. A single server announces none. */
    boolean isOfCluster(NodeName leader) {
        return leader.address().filter(this::isKnown).isPresent();
    }

    /** Returns whether the leader may be found soon, so that requests should not give up yet. */
    boolean isPromising() {
        return hasMissedLeader && (runningLookUps > 0 || runtime.now() - busyUntilNanos < 0);
    }
}
