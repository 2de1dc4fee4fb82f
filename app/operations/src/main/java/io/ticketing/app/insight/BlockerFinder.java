package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Works out the {@link Blockers} of one instant: holders by the state of the keys, their victims by the events. */
final class BlockerFinder {
    /** So many are followed for what they cause directly, and up to twice as many that those wait for. */
    private static final int MAX_FOLLOWED = 100;

    /** In all trees together. Where everybody waits for everybody each tree has all requests, and a few trees say it all. */
    private static final int MAX_COUNTED = 50_000;

    /** Keys in one tree, and as many victims; the figures count all. */
    private static final int MAX_LISTED = 250;

    private final OpenWaits open;
    private final AbandonedWaits abandoned;
    private final HeatCounter lastMinute;
    private final Map<Long, ObservedEvent> grantsByToken;
    private final long nowNanos;
    private final Parties parties = new Parties();
    private final Map<Party, List<ObservedKey>> held = new LinkedHashMap<>();
    private final Map<Key, Map<Party, List<Wait>>> queues = new HashMap<>();
    private final Map<Party, Set<Party>> waitsFor = new HashMap<>();
    private final Map<Key, Long> causedByKey = new HashMap<>();

    BlockerFinder(
            OpenWaits open,
            AbandonedWaits abandoned,
            HeatCounter lastMinute,
            Map<Long, ObservedEvent> grantsByToken,
            long nowNanos) {
        this.open = open;
        this.abandoned = abandoned;
        this.lastMinute = lastMinute;
        this.grantsByToken = grantsByToken;
        this.nowNanos = nowNanos;
    }

    Blockers find() {
        List<ObservedKey> contended = open.keys().contended().values().stream()
                .filter(state -> state.holder() != null)
                // A party is named after its oldest grant, so that it keeps its name.
                .sorted(Comparator.comparingLong(state -> holder(state).fencingToken()))
                .toList();
        contended.forEach(
                state -> parties.join(holder(state).owner(), holder(state).connection()));
        open.queues()
                .all()
                .forEach(wait -> parties.join(wait.owner(), wait.queued().connection()));
        contended.forEach(this::addHeld);
        open.queues().all().forEach(this::addWait);
        held.values()
                .forEach(keys ->
                        keys.sort(Comparator.comparingLong(this::causedNanos).reversed()));
        List<Blocker> worst = new ArrayList<>();
        int counted = 0;
        Iterator<Party> followed = followed().iterator();
        while (followed.hasNext() && counted < MAX_COUNTED) {
            Tree tree = new Tree(followed.next());
            worst.add(tree.grow());
            counted += tree.counted.size();
        }
        int leftOut = held.size() - worst.size();
        worst.removeIf(blocker -> blocker.direct() == 0);
        worst.sort(Comparator.comparingLong(Blocker::causedNanos).reversed());
        return new Blockers(List.copyOf(worst), leftOut);
    }

    private static ObservedHolder holder(ObservedKey state) {
        return Objects.requireNonNull(state.holder());
    }

    /** A new leader has no address of a holder that it inherited; that of the grant still tells whom to call. */
    private Party party(ObservedHolder holder) {
        ObservedEvent grant = holder.address().isEmpty() ? grantsByToken.get(holder.fencingToken()) : null;
        return parties.of(holder.owner(), holder.connection(), grant == null ? holder.address() : grant.address());
    }

    private void addHeld(ObservedKey state) {
        held.computeIfAbsent(party(holder(state)), _ -> new ArrayList<>()).add(state);
        long from = holder(state).grantedNanos();
        long caused = abandoned.waitedNanos(state.key(), from);
        for (Waiters waiters : open.of(new Subject.OfKey(state.key()), nowNanos)) {
            caused += waiters.waitedNanos(from, nowNanos);
        }
        causedByKey.put(state.key(), caused);
    }

    private long causedNanos(ObservedKey state) {
        return causedByKey.getOrDefault(state.key(), 0L);
    }

    private void addWait(Wait wait) {
        Party waiter = parties.of(wait.owner(), wait.queued().connection(), wait.address());
        for (Key key : wait.queued().keys()) {
            ObservedHolder holder = open.keys().holder(key);
            if (open.keys().contended().containsKey(key) && (holder == null || !wait.becameGrantOf(holder))) {
                queues.computeIfAbsent(key, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(waiter, _ -> new ArrayList<>())
                        .add(wait);
                if (holder != null) {
                    waitsFor.computeIfAbsent(waiter, _ -> new LinkedHashSet<>()).add(party(holder));
                }
            }
        }
    }

    /** Each of the worst, and after it those that it waits for: the head of a chain may have one waiter, and cause everything. */
    private Set<Party> followed() {
        Set<Party> followed = new LinkedHashSet<>();
        held.entrySet().stream()
                .map(each -> Map.entry(
                        each.getKey(),
                        each.getValue().stream().mapToLong(this::causedNanos).sum()))
                .sorted(Map.Entry.<Party, Long>comparingByValue().reversed())
                .limit(MAX_FOLLOWED)
                .map(Map.Entry::getKey)
                .forEachOrdered(party -> follow(party, followed));
        return followed;
    }

    private void follow(Party party, Set<Party> followed) {
        if (followed.add(party)) {
            for (Party ahead : waitsFor.getOrDefault(party, Set.of())) {
                if (followed.size() < 2 * MAX_FOLLOWED) {
                    follow(ahead, followed);
                }
            }
        }
    }

    /**
     * A key whose queue is still to be counted.
     *
     * @param fromNanos since when waiting for it is the blocker's doing
     * @param siblings where it is listed
     */
    private record Branch(ObservedKey state, long fromNanos, boolean isDirect, List<Blocker.BlockedKey> siblings) {}

    /** The victims of one blocker, breadth first, so that each request is counted once and as near to the blocker as it is. */
    private final class Tree {
        private final Party root;
        private final ArrayDeque<Branch> next = new ArrayDeque<>();
        private final Set<Key> reached = new HashSet<>();
        private final Set<Wait> counted = new HashSet<>();
        private final Set<Party> clients = new HashSet<>();
        private final long earlierNanos;
        private int listedKeys;
        private int listedVictims;
        private int unseen;
        private int direct;
        private int indirect;
        private double waitingEarlier;
        private long causedNanos;
        private long sinceNanos = nowNanos;

        Tree(Party root) {
            this.root = root;
            this.earlierNanos =
                    Math.max(nowNanos - Growth.OVER_NANOS, open.coverage().unbrokenSinceNanos(nowNanos));
        }

        Blocker grow() {
            List<Blocker.BlockedKey> keys = new ArrayList<>();
            List<ObservedKey> own = held.getOrDefault(root, List.of());
            own.forEach(state -> reach(state, Long.MIN_VALUE, true, keys));
            while (!next.isEmpty()) {
                count(next.removeFirst());
            }
            boolean isGrowing = direct + indirect > 1 && Growth.of(waitingEarlier, direct + indirect) == Growth.GROWING;
            return new Blocker(
                    root,
                    holder(keys.isEmpty() ? own.getFirst() : keys.getFirst().state()),
                    List.copyOf(keys),
                    direct,
                    indirect,
                    clients.size() + unseen,
                    causedNanos,
                    sinceNanos,
                    isGrowing);
        }

        private void reach(ObservedKey state, long fromNanos, boolean isDirect, List<Blocker.BlockedKey> siblings) {
            if (reached.add(state.key())) {
                long from = state.holder() == null
                        ? fromNanos
                        : Math.max(fromNanos, holder(state).grantedNanos());
                next.addLast(new Branch(state, from, isDirect, siblings));
            }
        }

        private void count(Branch branch) {
            Key key = branch.state().key();
            int waiting = 0;
            long caused = abandoned.waitedNanos(key, branch.fromNanos());
            List<Blocker.Victim> listed = new ArrayList<>();
            for (Blocker.Victim victim : victims(branch)) {
                waiting += victim.requests();
                caused += victim.waitedNanos();
                if (listedVictims++ < MAX_LISTED) {
                    listed.add(victim);
                }
            }
            for (Waiters waiters : open.unseen(new Subject.OfKey(key), nowNanos)) {
                waiting += waiters.count();
                unseen += waiters.count();
                caused += waited(waiters, branch);
            }
            long since = Math.max(
                    branch.fromNanos(), abandoned.sinceNanos(key, branch.state().oldestWaiterSinceNanos()));
            if (waiting > 0) {
                add(branch, new Blocker.BlockedKey(branch.state(), waiting, caused, since, List.copyOf(listed)));
            }
        }

        private void add(Branch branch, Blocker.BlockedKey key) {
            direct += branch.isDirect() ? key.waiting() : 0;
            indirect += branch.isDirect() ? 0 : key.waiting();
            causedNanos += key.causedNanos();
            sinceNanos = Math.min(sinceNanos, key.sinceNanos());
            waitingEarlier += lastMinute.endedWaitersAt(key.key(), earlierNanos);
            if (listedKeys++ < MAX_LISTED) {
                branch.siblings().add(key);
            }
        }

        private long waited(Waiters waiters, Branch branch) {
            waitingEarlier += waiters.sinceNanos() <= earlierNanos ? waiters.count() : 0;
            return waiters.waitedNanos(branch.fromNanos(), nowNanos);
        }

        private List<Blocker.Victim> victims(Branch branch) {
            List<Blocker.Victim> victims = new ArrayList<>();
            queues.getOrDefault(branch.state().key(), Map.of()).forEach((party, all) -> {
                // Around a cycle the blocker is not its own victim.
                if (branch.isDirect() || !party.equals(root)) {
                    List<Wait> waits = all.stream().filter(counted::add).toList();
                    if (!waits.isEmpty()) {
                        victims.add(victim(party, waits, branch));
                    }
                }
            });
            return victims;
        }

        private Blocker.Victim victim(Party party, List<Wait> waits, Branch branch) {
            List<Blocker.BlockedKey> behind = new ArrayList<>();
            long from = Math.max(waits.getFirst().sinceNanos(), branch.fromNanos());
            if (clients.add(party)) {
                held.getOrDefault(party, List.of()).forEach(state -> reach(state, from, false, behind));
            }
            long waited = 0;
            for (Wait wait : waits) {
                waited += waited(new Waiters(branch.state().key(), 1, wait.sinceNanos()), branch);
                reservedBy(wait).forEach(state -> reach(state, from, false, behind));
            }
            return new Blocker.Victim(party, waits.size(), from, waited, Collections.unmodifiableList(behind));
        }

        /** The free keys of its set at which it heads the queue, so that nobody behind it gets them. */
        private List<ObservedKey> reservedBy(Wait wait) {
            return wait.queued().keys().size() == 1
                    ? List.of()
                    : wait.queued().keys().stream()
                            .filter(key -> open.queues()
                                    .of(new Subject.OfKey(key))
                                    .iterator()
                                    .next()
                                    .equals(wait))
                            .flatMap(key ->
                                    Stream.ofNullable(open.keys().contended().get(key)))
                            .filter(state -> state.holder() == null)
                            .toList();
        }
    }
}
