package io.ticketing.server.relay;

import io.ticketing.wire.v04.WireLimits;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route to the leader that a node names. Routes are identified by their position in the list.
 *
 * <p>Wire 0.3 names the leader by an address, which may be spelled differently from every route. This class then
 * learns the route from the traffic, without DNS: a node that redirects to the address is not behind it, and a node
 * that serves a later request is. Until then it guesses, and a wrong guess costs the client one more redirect.
 */
final class LeaderRoutes {
    private static final int MAX_SPELLINGS = 64;
    private static final int NO_ROUTE = -1;

    private final List<RelayRoute> routes;
    private final Map<Integer, Integer> nodesBySlot = new HashMap<>();
    private final BitSet routesOfWire04 = new BitSet();
    private final Set<Integer> downRoutes = new HashSet<>();
    private final Map<String, Spelling> spellings = new HashMap<>();

    /** The address that was last named as the leader's, if its route is unknown. */
    private @Nullable Spelling sought;

    private long soughtSinceNanos;

    private static final class Spelling {
        final BitSet excludedNodes = new BitSet();
        int route = NO_ROUTE;
        boolean isLearned;
        int guesses;
    }

    LeaderRoutes(List<RelayRoute> routes) {
        this.routes = routes;
    }

    RelayRoute route(int route) {
        return routes.get(route);
    }

    /** Records that this route speaks wire 0.4, and the slot in its server's hello. */
    void greeted04(int route, int slot) {
        routesOfWire04.set(route);
        nodesBySlot.put(slot, route(route).node());
    }

    /** Returns the node index for a slot of wire 0.4. A node that has not sent a hello is assumed to be in order. */
    int nodeAt(int slot) {
        if (slot == WireLimits.NO_SLOT) {
            return RelayedReply.UNKNOWN_NODE;
        }
        boolean isInOrder = !nodesBySlot.containsValue(slot) && routes.stream().anyMatch(route -> route.node() == slot);
        return nodesBySlot.getOrDefault(slot, isInOrder ? slot : RelayedReply.UNKNOWN_NODE);
    }

    /** Records that the node behind this route redirected a client, and returns the leader's node index. */
    int redirected(int from, String leader, long nowNanos) {
        Spelling spelling = spellingOf(leader);
        int node = route(from).node();
        spelling.excludedNodes.set(node);
        if (spelling.route != NO_ROUTE && route(spelling.route).node() == node) {
            spelling.route = NO_ROUTE;
        }
        return announced(leader, nowNanos);
    }

    /** Records that a node named this leader, and returns the leader's node index. */
    int announced(String leader, long nowNanos) {
        Spelling spelling = spellingOf(leader);
        if (spelling.route != NO_ROUTE) {
            sought = null;
            return route(spelling.route).node();
        }
        if (!spelling.equals(sought)) {
            sought = spelling;
            soughtSinceNanos = nowNanos;
        }
        return RelayedReply.UNKNOWN_NODE;
    }

    /** Records that this route of wire 0.3 carried out a request, which only a leader does. */
    void served(int route, long requestedAtNanos) {
        if (sought != null
                && requestedAtNanos >= soughtSinceNanos
                && candidates(sought).contains(route)) {
            sought.route = route;
            sought.isLearned = true;
            sought = null;
        }
    }

    /** Records that the route's server accepted a connection, and returns whether it was down before. */
    boolean reached(int route) {
        return downRoutes.remove(route);
    }

    /**
     * Records that the route's server is down, and returns whether that is new. What was learned about the route is forgotten, so that a mistake cannot keep clients from the leader.
     */
    boolean unreachable(int route) {
        for (Spelling spelling : spellings.values()) {
            if (spelling.isLearned && spelling.route == route) {
                spelling.route = NO_ROUTE;
            }
        }
        return downRoutes.add(route);
    }

    OptionalInt routeOf(String leader) {
        int route = spellingOf(leader).route;
        return route == NO_ROUTE ? OptionalInt.empty() : OptionalInt.of(route);
    }

    /** Returns the leader's route, or each possible route in turn. It is empty if no route can lead to the leader. */
    OptionalInt routeOrGuess(String leader) {
        Spelling spelling = spellingOf(leader);
        if (spelling.route != NO_ROUTE) {
            return OptionalInt.of(spelling.route);
        }
        List<Integer> candidates = candidates(spelling);
        return candidates.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(candidates.get(Math.floorMod(spelling.guesses++, candidates.size())));
    }

    /** Returns the routes that can be behind the address, without those that have another address if possible. */
    private List<Integer> candidates(Spelling spelling) {
        List<Integer> possible = IntStream.range(0, routes.size())
                .filter(route -> !routesOfWire04.get(route)
                        && !spelling.excludedNodes.get(route(route).node()))
                .boxed()
                .toList();
        List<Integer> unnamed = possible.stream()
                .filter(route -> spellings.values().stream().noneMatch(other -> other.route == route))
                .toList();
        return unnamed.isEmpty() ? possible : unnamed;
    }

    private Spelling spellingOf(String address) {
        if (spellings.size() >= MAX_SPELLINGS && !spellings.containsKey(address)) {
            spellings.clear();
        }
        return spellings.computeIfAbsent(address, _ -> {
            Spelling spelling = new Spelling();
            spelling.route = IntStream.concat(
                            IntStream.range(0, routes.size())
                                    .filter(route -> route(route).server().isWrittenAs(address)),
                            IntStream.range(0, routes.size())
                                    .filter(route -> route(route).advertised().isWrittenAs(address)))
                    .findFirst()
                    .orElse(NO_ROUTE);
            return spelling;
        });
    }
}
