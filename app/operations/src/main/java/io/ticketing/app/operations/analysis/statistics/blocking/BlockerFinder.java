package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.ClientSnapshots;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.OpenHolds;
import io.ticketing.app.operations.analysis.locks.OpenWaits;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.QueueTrend;
import io.ticketing.app.operations.analysis.statistics.contention.HeatCounter;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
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
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the clients and keys that make other clients wait at one instant. Holders are taken from the key states that
 * the server reports, and waiters from its events.
 */
public final class BlockerFinder {
    /**
     * The number of blocking clients that are examined, chosen by the waiting that they cause directly. The clients
     * that they wait for are added, up to twice this number in total.
     */
    private static final int MAX_FOLLOWED = 100;

    /**
     * The limit on the waiting requests that are counted for all blocking clients together. If every client waits for
     * every other, each of them blocks all requests, and examining a few is enough.
     */
    private static final int MAX_COUNTED = 50_000;

    /**
     * The maximum number of keys, and also of waiters, that are listed under one blocking client. The totals include
     * those that are not listed.
     */
    private static final int MAX_LISTED = 250;

    private static final long SECOND = 1_000_000_000L;

    /**
     * When holders take turns on a key, the current holder is blamed for the waiting only once it has held the key this
     * many times as long as the mean hold.
     */
    private static final int LONG_TURN = 5;

    /** The number of earlier samples with which the current queue length is compared. */
    private static final int EARLIER_INSTANTS = 10;

    private final OpenWaits open;
    private final OpenHolds holds;
    private final KeysByClient holdings;
    private final BlockageTracker tracker;
    private final HeatCounter lastMinute;
    private final long nowNanos;
    private final ClientSnapshots snapshots = new ClientSnapshots();
    private final Map<ClientSnapshot, List<ReportedKey>> held = new LinkedHashMap<>();
    private final Map<Key, Map<ClientSnapshot, List<Wait>>> queues = new HashMap<>();
    private final Map<ClientSnapshot, Set<ClientSnapshot>> waitsFor = new HashMap<>();
    private final Map<Key, Long> causedByKey = new HashMap<>();

    private final Map<ClientSnapshot, Client> holders = new HashMap<>();
    private final Map<ClientSnapshot, Blocker.Convoy> convoys = new HashMap<>();

    /** Keys that have no waiters now but had some during their current grant, grouped by holder. */
    private final Map<Client, List<Blockage>> waitedForEarlier = new HashMap<>();

    /** Prepares a single search at the given time. */
    public BlockerFinder(
            LockTracker tracker,
            KeysByClient client,
            BlockageTracker blockages,
            HeatCounter lastMinute,
            long nowNanos) {
        this.open = tracker.openWaits();
        this.holds = tracker.holds();
        this.holdings = client;
        this.tracker = blockages;
        this.lastMinute = lastMinute;
        this.nowNanos = nowNanos;
    }

    /** Returns the blockers, starting with the one that has caused the most waiting. */
    public Blockers find() {
        List<ReportedKey> contended = open.keys().contended().values().stream()
                .filter(state -> state.holder() != null)
                // Describe each client by its oldest grant, so that its name stays stable.
                .sorted(Comparator.comparingLong(state -> holder(state).fencingToken()))
                .toList();
        contended.forEach(state ->
                snapshots.count(holds.clientOf(holder(state)), holder(state).owner()));
        open.queues().all().forEach(wait -> snapshots.count(wait.client(), wait.owner()));
        tracker.all().forEach(this::addIfWaitedForEarlier);
        contended.forEach(this::addHeld);
        open.queues().all().forEach(this::addWait);
        held.values()
                .forEach(keys ->
                        keys.sort(Comparator.comparingLong(this::causedNanos).reversed()));
        List<Blocker> worst = new ArrayList<>();
        int counted = 0;
        Iterator<ClientSnapshot> followed = followed().iterator();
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

    private static ObservedHolder holder(ReportedKey state) {
        return Objects.requireNonNull(state.holder());
    }

    private ClientSnapshot snapshotOf(ObservedHolder holder) {
        Client client = holds.clientOf(holder);
        ClientSnapshot snapshot = snapshots.of(client, holder.owner(), holder.connection(), holder.address());
        holders.put(snapshot, client);
        return snapshot;
    }

    private void addIfWaitedForEarlier(Blockage blockage) {
        ObservedHolder holder = open.keys().holder(blockage.key());
        if (holder != null
                && blockage.lastGivenUpNanos() > holder.grantedNanos()
                && !open.keys().contended().containsKey(blockage.key())) {
            waitedForEarlier
                    .computeIfAbsent(holds.clientOf(holder), _ -> new ArrayList<>())
                    .add(blockage);
        }
    }

    private void addHeld(ReportedKey state) {
        Optional<Blockage> convoy = convoyAt(state);
        ClientSnapshot snapshot = snapshotOf(holder(state));
        if (convoy.isPresent()) {
            snapshot = new ClientSnapshot(
                    snapshot.number(),
                    snapshot.address(),
                    snapshot.connection(),
                    snapshot.owner(),
                    snapshot.owners(),
                    new Subject.OfKey(state.key()));
            convoys.put(
                    snapshot,
                    new Blocker.Convoy(convoy.get().episodeHolds(), convoy.get().meanHoldNanos()));
        }
        held.computeIfAbsent(snapshot, _ -> new ArrayList<>()).add(state);
        long from = blameFromNanos(state);
        long caused = endedWaitsNanos(state, from);
        for (WaiterGroup group : open.of(new Subject.OfKey(state.key()), nowNanos)) {
            caused += group.uncountedNanos(from, nowNanos);
        }
        causedByKey.put(state.key(), caused);
    }

    /**
     * Returns the key's record of waits if the key has a lock convoy: its holders take turns, and the current hold is
     * not unusually long.
     */
    private Optional<Blockage> convoyAt(ReportedKey state) {
        return tracker.of(state.key())
                .filter(blockage -> state.holder() != null
                        && blockage.episodeHolds() >= 2
                        && nowNanos - holder(state).grantedNanos()
                                <= Math.max(2 * SECOND, LONG_TURN * blockage.meanHoldNanos()));
    }

    private long blameFromNanos(ReportedKey state) {
        return convoyAt(state)
                .map(Blockage::episodeSinceNanos)
                .orElse(holder(state).grantedNanos());
    }

    private long endedWaitsNanos(ReportedKey state, long fromNanos) {
        return convoyAt(state)
                .filter(blockage -> fromNanos <= blockage.episodeSinceNanos())
                .map(Blockage::episodeWaitedNanos)
                .or(() -> tracker.of(state.key()).map(blockage -> blockage.givenUpNanos(fromNanos)))
                .orElse(0L);
    }

    private long causedNanos(ReportedKey state) {
        return causedByKey.getOrDefault(state.key(), 0L);
    }

    private void addWait(Wait wait) {
        ClientSnapshot waiter =
                snapshots.of(wait.client(), wait.owner(), wait.queued().connection(), wait.address());
        for (Key key : wait.queued().keys()) {
            ObservedHolder holder = open.keys().holder(key);
            if (open.keys().contended().containsKey(key) && (holder == null || !wait.becameGrantOf(holder))) {
                queues.computeIfAbsent(key, _ -> new LinkedHashMap<>())
                        .computeIfAbsent(waiter, _ -> new ArrayList<>())
                        .add(wait);
                if (holder != null) {
                    waitsFor.computeIfAbsent(waiter, _ -> new LinkedHashSet<>()).add(snapshotOf(holder));
                }
            }
        }
    }

    /**
     * Returns the clients that cause the most waiting, each followed by the clients that it waits for in turn. The
     * latter are included because the client at the end of a chain of waits may have only one waiter and still cause
     * all the waiting.
     */
    private Set<ClientSnapshot> followed() {
        Set<ClientSnapshot> followed = new LinkedHashSet<>();
        held.entrySet().stream()
                .map(each -> Map.entry(
                        each.getKey(),
                        each.getValue().stream().mapToLong(this::causedNanos).sum()))
                .sorted(Map.Entry.<ClientSnapshot, Long>comparingByValue().reversed())
                .limit(MAX_FOLLOWED)
                .map(Map.Entry::getKey)
                .forEachOrdered(snapshot -> follow(snapshot, followed));
        // The holder of a convoy's key may have no entry, because that key is listed under the convoy.
        followed.retainAll(held.keySet());
        return followed;
    }

    private void follow(ClientSnapshot snapshot, Set<ClientSnapshot> followed) {
        if (followed.add(snapshot)) {
            for (ClientSnapshot ahead : waitsFor.getOrDefault(snapshot, Set.of())) {
                if (followed.size() < 2 * MAX_FOLLOWED) {
                    follow(ahead, followed);
                }
            }
        }
    }

    /**
     * A key whose queue has not been counted yet.
     *
     * @param fromNanos the time from which waiting for the key is attributed to the blocker
     * @param siblings the list to which the key is added
     */
    private record Branch(ReportedKey state, long fromNanos, boolean isDirect, List<Blocker.BlockedKey> siblings) {}

    /**
     * Builds the tree of the clients that one blocker holds up. The search is breadth-first, so each request is counted
     * once, at its shortest distance from the blocker.
     */
    private final class Tree {
        private final ClientSnapshot root;
        private final ArrayDeque<Branch> next = new ArrayDeque<>();
        private final Set<Key> reached = new HashSet<>();
        private final Set<Wait> counted = new HashSet<>();
        private final Set<ClientSnapshot> clients = new HashSet<>();
        private final List<Key> treeKeys = new ArrayList<>();
        private final List<WaiterGroup> waiting = new ArrayList<>();
        private int listedKeys;
        private int listedVictims;
        private int unseen;
        private int direct;
        private int indirect;
        private long causedNanos;
        private long sinceNanos = nowNanos;

        Tree(ClientSnapshot root) {
            this.root = root;
        }

        Blocker grow() {
            List<Blocker.BlockedKey> keys = new ArrayList<>();
            List<ReportedKey> own = held.getOrDefault(root, List.of());
            own.forEach(state -> reach(state, Long.MIN_VALUE, true, keys));
            while (!next.isEmpty()) {
                count(next.removeFirst());
            }
            Client client = convoys.containsKey(root) ? null : holders.get(root);
            if (client != null) {
                addEarlierWaits(client, own);
            }
            return new Blocker(
                    root,
                    holder(keys.isEmpty() ? own.getFirst() : keys.getFirst().state()),
                    List.copyOf(keys),
                    direct,
                    indirect,
                    clients.size() + unseen,
                    causedNanos,
                    sinceNanos,
                    isGrowing(),
                    client == null
                            ? 1
                            : Math.max(own.size(), holdings.of(client, nowNanos).count()),
                    Optional.ofNullable(convoys.get(root)));
        }

        /**
         * Adds the earlier waits for the holder's other keys. If a client holds many keys, the blocked clients move
         * from key to key, and that still counts as one unbroken period of waiting.
         */
        private void addEarlierWaits(Client client, List<ReportedKey> own) {
            List<Blockage> earlier = waitedForEarlier.getOrDefault(client, List.of());
            long oldestGrantNanos = Stream.concat(
                            own.stream().map(ReportedKey::key), earlier.stream().map(Blockage::key))
                    .mapToLong(key ->
                            Objects.requireNonNull(open.keys().holder(key)).grantedNanos())
                    .min()
                    .orElse(sinceNanos);
            sinceNanos =
                    Math.min(sinceNanos, Math.max(oldestGrantNanos, tracker.waitedForSinceNanos(client, sinceNanos)));
            for (Blockage blockage : earlier) {
                causedNanos += blockage.givenUpNanos(sinceNanos);
                treeKeys.add(blockage.key());
            }
        }

        /**
         * Returns whether the number of waiters exceeds its recent peak. The peak is used because a queue fluctuates
         * when clients time out and retry.
         */
        private boolean isGrowing() {
            long fromNanos = Math.max(
                    Math.max(nowNanos - QueueTrend.OVER_NANOS, sinceNanos),
                    open.coverage().unbrokenSinceNanos(nowNanos));
            long spanNanos = (nowNanos - fromNanos) * 2 / 3;
            double peak = IntStream.rangeClosed(1, EARLIER_INSTANTS)
                    .mapToDouble(instant -> waitingAt(fromNanos + spanNanos * instant / EARLIER_INSTANTS))
                    .max()
                    .orElseThrow();
            return spanNanos >= SECOND
                    && direct + indirect > 1
                    && QueueTrend.of(peak, direct + indirect) == QueueTrend.GROWING;
        }

        private double waitingAt(long nanos) {
            return treeKeys.stream()
                            .mapToDouble(key -> lastMinute.endedWaitersAt(key, nanos))
                            .sum()
                    + waiting.stream()
                            .filter(group -> group.fromNanos() <= nanos)
                            .mapToInt(WaiterGroup::count)
                            .sum();
        }

        private void reach(ReportedKey state, long fromNanos, boolean isDirect, List<Blocker.BlockedKey> siblings) {
            if (reached.add(state.key())) {
                long from = state.holder() == null ? fromNanos : Math.max(fromNanos, blameFromNanos(state));
                next.addLast(new Branch(state, from, isDirect, siblings));
            }
        }

        private void count(Branch branch) {
            Key key = branch.state().key();
            int requests = 0;
            long caused = endedWaitsNanos(branch.state(), branch.fromNanos());
            int earlierGroups = waiting.size();
            long ages = 0;
            List<Blocker.BlockedClient> listed = new ArrayList<>();
            for (Blocker.BlockedClient client : victims(branch)) {
                requests += client.requests();
                ages += client.waitedNanos();
                if (listedVictims++ < MAX_LISTED) {
                    listed.add(client);
                }
            }
            for (WaiterGroup group : open.unseen(new Subject.OfKey(key), nowNanos)) {
                requests += group.count();
                unseen += group.count();
                ages += group.waitedNanos(branch.fromNanos(), nowNanos);
                waiting.add(group);
            }
            for (WaiterGroup group : waiting.subList(earlierGroups, waiting.size())) {
                caused += group.uncountedNanos(branch.fromNanos(), nowNanos);
            }
            // The ages include outages, during which the clients were in no queue.
            caused = Math.max(caused, ages);
            long oldest = branch.state().oldestWaiterSinceNanos();
            long since = convoyAt(branch.state()).isPresent()
                    ? branch.fromNanos()
                    : Math.max(
                            branch.fromNanos(),
                            tracker.of(key)
                                    .map(blockage -> blockage.waitedForSinceNanos(oldest))
                                    .orElse(oldest));
            if (requests > 0) {
                add(branch, new Blocker.BlockedKey(branch.state(), requests, caused, since, List.copyOf(listed)));
            }
        }

        private void add(Branch branch, Blocker.BlockedKey key) {
            direct += branch.isDirect() ? key.waiting() : 0;
            indirect += branch.isDirect() ? 0 : key.waiting();
            causedNanos += key.causedNanos();
            sinceNanos = Math.min(sinceNanos, key.sinceNanos());
            treeKeys.add(key.key());
            if (listedKeys++ < MAX_LISTED) {
                branch.siblings().add(key);
            }
        }

        private List<Blocker.BlockedClient> victims(Branch branch) {
            List<Blocker.BlockedClient> victims = new ArrayList<>();
            queues.getOrDefault(branch.state().key(), Map.of()).forEach((snapshot, all) -> {
                // In a cycle, do not count the blocker as being blocked by itself.
                if (branch.isDirect() || !snapshot.equals(root)) {
                    List<Wait> waits = all.stream().filter(counted::add).toList();
                    if (!waits.isEmpty()) {
                        victims.add(victim(snapshot, waits, branch));
                    }
                }
            });
            return victims;
        }

        private Blocker.BlockedClient victim(ClientSnapshot snapshot, List<Wait> waits, Branch branch) {
            List<Blocker.BlockedKey> behind = new ArrayList<>();
            long from =
                    Math.max(waits.stream().mapToLong(Wait::sinceNanos).min().orElseThrow(), branch.fromNanos());
            if (clients.add(snapshot)) {
                held.getOrDefault(snapshot, List.of()).forEach(state -> reach(state, from, false, behind));
            }
            long waited = 0;
            for (Wait wait : waits) {
                waiting.add(new WaiterGroup(branch.state().key(), 1, wait.queuedNanos()));
                waited += wait.waitedNanos(branch.fromNanos(), nowNanos);
                reservedBy(wait).forEach(state -> reach(state, from, false, behind));
            }
            return new Blocker.BlockedClient(
                    snapshot, waits.size(), from, waited, Collections.unmodifiableList(behind));
        }

        /**
         * Returns the free keys that a waiting request for several keys reserves. The request is first in their queues,
         * so no later request can get them.
         */
        private List<ReportedKey> reservedBy(Wait wait) {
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
