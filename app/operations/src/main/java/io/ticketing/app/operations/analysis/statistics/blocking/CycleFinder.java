package io.ticketing.app.operations.analysis.statistics.blocking;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles in the graph of which client waits for which. For each client that is on a cycle, but not on one that
 * was already found, it finds a shortest cycle. A client that waits for itself counts only if its hold and its wait
 * have the same owner id, because workers that share a connection often wait for each other.
 */
final class CycleFinder {
    private static final int MAX_CYCLES = 50;

    private final Map<Integer, List<WaitLink>> byWaiter;

    private CycleFinder(List<WaitLink> links) {
        byWaiter = links.stream()
                .filter(link -> !isWithinOneClient(link))
                .collect(Collectors.groupingBy(link -> link.waiter().number()));
    }

    static List<WaitCycle> find(List<WaitLink> links) {
        List<WaitCycle> cycles = new ArrayList<>();
        for (WaitLink link : links) {
            if (isWithinOneClient(link) && link.isForOwnKey()) {
                cycles.add(new WaitCycle(List.of(link)));
            }
        }
        cycles.addAll(new CycleFinder(links).betweenClients());
        return cycles.subList(0, Math.min(MAX_CYCLES, cycles.size()));
    }

    private static boolean isWithinOneClient(WaitLink link) {
        return link.waiter().number() == link.holder().number();
    }

    private List<WaitCycle> betweenClients() {
        Set<Integer> possible = onCycles();
        Set<Integer> seen = new HashSet<>();
        List<WaitCycle> cycles = new ArrayList<>();
        for (int start : possible.stream().sorted().toList()) {
            List<WaitLink> way = seen.contains(start) || cycles.size() >= MAX_CYCLES
                    ? List.of()
                    : shortestCycleThrough(start, possible);
            if (!way.isEmpty()) {
                way.forEach(link -> seen.add(link.waiter().number()));
                cycles.add(new WaitCycle(way));
            }
        }
        return cycles;
    }

    /**
     * Returns the clients that may be on a cycle, by repeatedly removing those that do not both wait and have waiters.
     * This is a quick filter, because most traffic has no cycle at all.
     */
    private Set<Integer> onCycles() {
        Set<Integer> left = new HashSet<>(byWaiter.keySet());
        boolean shrinks = true;
        while (shrinks) {
            Set<Integer> awaited = left.stream()
                    .flatMap(waiter -> byWaiter.getOrDefault(waiter, List.of()).stream())
                    .map(link -> link.holder().number())
                    .collect(Collectors.toSet());
            shrinks = left.retainAll(awaited);
        }
        return left;
    }

    /**
     * Returns a shortest path from {@code start} back to itself, found by breadth-first search, or an empty list if
     * there is none.
     */
    private List<WaitLink> shortestCycleThrough(int start, Set<Integer> within) {
        Map<Integer, WaitLink> reachedBy = new HashMap<>();
        ArrayDeque<Integer> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty() && !reachedBy.containsKey(start)) {
            for (WaitLink link : byWaiter.getOrDefault(next.removeFirst(), List.of())) {
                int holder = link.holder().number();
                if (within.contains(holder) && reachedBy.putIfAbsent(holder, link) == null) {
                    next.addLast(holder);
                }
            }
        }
        return backwards(start, reachedBy);
    }

    private static List<WaitLink> backwards(int start, Map<Integer, WaitLink> reachedBy) {
        List<WaitLink> way = new ArrayList<>();
        @Nullable WaitLink link = reachedBy.get(start);
        while (link != null) {
            way.addFirst(link);
            link = link.waiter().number() == start
                    ? null
                    : reachedBy.get(link.waiter().number());
        }
        return way;
    }
}
