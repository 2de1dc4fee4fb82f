package io.ticketing.app.insight;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Puts the waits of events and the holders of the state together, several times a second, and remembers since when each
 * cycle stands: one that was there a moment before is a possible deadlock, one that comes and goes is traffic.
 */
final class WaitGraphBuilder {
    private static final int MAX_LINKS = 400;
    private static final long STANDS_AFTER_NANOS = 200_000_000L;

    private Map<List<Long>, Long> foundNanos = new HashMap<>();

    WaitGraph build(Queues queues, KeyStates keys, long nowNanos) {
        if (queues.all().isEmpty()) {
            foundNanos.clear();
            return new WaitGraph(List.of(), 0, List.of(), 0, keys.waiters());
        }
        List<WaitLink> links = links(queues, keys, nowNanos);
        List<WaitCycle> cycles = standing(CycleFinder.find(links), nowNanos);
        int shown = Math.min(MAX_LINKS, links.size());
        int waits = queues.all().size();
        return new WaitGraph(
                List.copyOf(links.subList(0, shown)),
                links.size() - shown,
                cycles,
                waits,
                Math.max(0, keys.waiters() - placesOf(queues)));
    }

    /** While holders are known that the waits have not come to yet: then a circle may be one of different times. */
    WaitGraph withoutCycles(Queues queues, KeyStates keys, long nowNanos) {
        WaitGraph whole = build(queues, keys, nowNanos);
        foundNanos.clear();
        return new WaitGraph(whole.links(), whole.leftOut(), List.of(), whole.waits(), whole.unseen());
    }

    /** A wait for a set stands in the queue of each of its keys. */
    private static int placesOf(Queues queues) {
        return queues.all().stream().mapToInt(wait -> wait.keys().size()).sum();
    }

    private static List<WaitLink> links(Queues queues, KeyStates keys, long nowNanos) {
        Parties parties = new Parties();
        queues.all().forEach(parties::join);
        forEachHolder(queues, keys, (_, _, holder) -> parties.join(holder));
        parties.count();
        Map<Place, WaitLink> links = new LinkedHashMap<>();
        forEachHolder(queues, keys, (wait, key, holder) -> {
            Party waiter = parties.of(wait);
            links.merge(
                    new Place(waiter.number(), key),
                    link(waiter, parties.of(holder), key, wait, holder),
                    WaitGraphBuilder::both);
        });
        List<WaitLink> sorted = new ArrayList<>(links.values());
        sorted.sort(Comparator.comparingLong(link -> link.request().sinceNanos() - nowNanos));
        return sorted;
    }

    /** A party before a key. */
    private record Place(int party, Key key) {}

    private static WaitLink link(Party waiter, Party holder, Key key, Wait wait, ObservedHolder of) {
        return new WaitLink(waiter, holder, key, wait, 1, of.fencingToken(), of.owner(), of.leaseEndsNanos());
    }

    /** Of several waits the first stays, unless another is of the very owner that holds. */
    private static WaitLink both(WaitLink one, WaitLink other) {
        boolean own = other.request().owner() == other.holderOwner();
        WaitLink kept = own ? other : one;
        return new WaitLink(
                kept.waiter(),
                kept.holder(),
                kept.key(),
                kept.request(),
                one.waits() + 1,
                kept.fencingToken(),
                kept.holderOwner(),
                kept.leaseEndsNanos());
    }

    /** Sees who waits for which holder. */
    @FunctionalInterface
    private interface Visitor {
        void visit(Wait wait, Key key, ObservedHolder holder);
    }

    private static void forEachHolder(Queues queues, KeyStates keys, Visitor visitor) {
        for (Wait wait : queues.all()) {
            for (Key key : wait.keys()) {
                ObservedHolder holder = holderOf(keys.find(key), wait);
                if (holder != null) {
                    visitor.visit(wait, key, holder);
                }
            }
        }
    }

    /** A state that tells of this wait's own grant is newer than the event of it: then it waits no more. */
    private static @Nullable ObservedHolder holderOf(@Nullable ObservedKey key, Wait wait) {
        ObservedHolder holder = key == null ? null : key.holder();
        boolean own = holder != null
                && holder.owner() == wait.owner()
                && holder.connection() == wait.connection()
                && holder.grantedNanos() - wait.sinceNanos() > 0;
        return own ? null : holder;
    }

    private List<WaitCycle> standing(List<WaitCycle> found, long nowNanos) {
        Map<List<Long>, Long> next = new HashMap<>();
        List<WaitCycle> standing = new ArrayList<>();
        for (WaitCycle cycle : found) {
            long since = foundNanos.getOrDefault(cycle.identity(), nowNanos);
            next.put(cycle.identity(), since);
            standing.add(new WaitCycle(cycle.links(), cycle.certain(), since));
        }
        foundNanos = next;
        Predicate<WaitCycle> stands = cycle -> nowNanos - cycle.foundNanos() >= STANDS_AFTER_NANOS;
        return standing.stream().filter(stands).toList();
    }
}
