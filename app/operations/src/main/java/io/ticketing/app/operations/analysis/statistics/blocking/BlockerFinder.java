package io.ticketing.app.operations.analysis.statistics.blocking;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Convoy;
import io.ticketing.app.operations.analysis.account.HolderRole;
import io.ticketing.app.operations.analysis.account.WaitTree;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.ClientSnapshots;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.locks.WaiterGroup;
import io.ticketing.app.operations.analysis.series.QueueTrend;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Lists the roots of the account's tree of waits, each with the tree below it. It decides nothing about blame: who waits
 * for whom, and what that has cost, are the account's answers.
 */
public final class BlockerFinder {
    private static final int MAX_BLOCKERS = 100;

    /** The limit on the keys, and also on the clients, that are listed under one blocker. Its totals include the others. */
    private static final int MAX_LISTED = 250;

    private final Account account;
    private final LockTracker tracker;
    private final WaitTree tree;
    private final long fromNanos;
    private final long nowNanos;
    private final ClientSnapshots snapshots = new ClientSnapshots();

    /**
     * A client with the keys at which it is the root, or one key whose holders take turns.
     *
     * @param holds the holds that were waited for, the costliest first
     */
    private record Root(List<ChargedHold> holds, Optional<Blocker.Convoy> convoy, long causedNanos, long sinceNanos) {
        int lowest(ToIntFunction<Key> ofKey) {
            return holds.stream().map(ChargedHold::key).mapToInt(ofKey).min().orElseThrow();
        }
    }

    /** Prepares a single search at the given time. Waiting counts only within the window, as it does for patterns and hosts. */
    public BlockerFinder(Account account, TimeWindow window, long nowNanos) {
        this.account = account;
        this.tracker = account.tracker();
        this.tree = account.waitTree(nowNanos);
        this.fromNanos = window.beginNanos(nowNanos);
        this.nowNanos = nowNanos;
    }

    /**
     * Returns the blockers, worst first.
     *
     * @param urgency gives the keys that a warning names a lower number than all others, so that a hang comes before a
     *     healthy queue that has lasted longer
     * @param slowSince tells since when a finding has called the client of a hold slow. Such a client is the cause
     *     although the holders take turns
     */
    public Blockers find(ToIntFunction<Key> urgency, Function<ChargedHold, Optional<Long>> slowSince) {
        List<Root> roots = new ArrayList<>();
        Map<Client, List<ChargedHold>> byClient = new LinkedHashMap<>();
        for (ChargedHold hold : account.chargedHolds()) {
            if (tracker.keys().holder(hold.key()) != null && hold.demand().hasQueued() && !tree.isHeldUp(hold.key())) {
                convoyAt(hold)
                        .filter(_ -> slowSince.apply(hold).isEmpty())
                        .ifPresentOrElse(
                                roots::add,
                                () -> byClient.computeIfAbsent(hold.client(), _ -> new ArrayList<>())
                                        .add(hold));
            }
        }
        byClient.values().forEach(holds -> roots.add(withEarlierHolds(rootOf(holds), slowSince)));
        roots.removeIf(root -> root.holds().stream().noneMatch(this::isWanted));
        List<Blocker> worst = roots.stream()
                .map(root -> Map.entry(root, root.lowest(urgency)))
                .sorted(Map.Entry.<Root, Integer>comparingByValue()
                        .thenComparingLong(each -> -each.getKey().causedNanos()))
                .limit(MAX_BLOCKERS)
                .map(each -> new Tree().describe(each.getKey()))
                .toList();
        return new Blockers(worst, roots.size() - worst.size());
    }

    private boolean isWanted(ChargedHold hold) {
        return !tree.waitsAt(hold.key()).isEmpty()
                || !tracker.queues().unseen(hold.key(), nowNanos).isEmpty();
    }

    private Optional<Root> convoyAt(ChargedHold hold) {
        return Convoy.at(hold.key(), fromNanos, account, nowNanos)
                .map(convoy -> new Root(
                        List.of(hold),
                        Optional.of(new Blocker.Convoy(
                                convoy.turns().get(Item.RELEASES),
                                convoy.turns().meanHoldNanos())),
                        convoy.turns().get(Item.CAUSED_NANOS),
                        convoy.sinceNanos()));
    }

    private Root rootOf(List<ChargedHold> holds) {
        Map<ChargedHold, Long> caused = holds.stream().collect(Collectors.toMap(hold -> hold, this::causedNanos));
        return new Root(
                holds.stream()
                        .sorted(Comparator.comparing(caused::get).reversed())
                        .toList(),
                Optional.empty(),
                caused.values().stream().reduce(0L, Long::sum),
                holds.stream().mapToLong(this::wantedSinceNanos).min().orElseThrow());
    }

    private long wantedSinceNanos(ChargedHold hold) {
        return Math.max(fromNanos, hold.demand().firstNanos());
    }

    /**
     * A slow client does its harm with many holds, so all of them count. The account sums them only by host, which is of
     * no use if other clients on that host take the same keys.
     */
    private Root withEarlierHolds(Root root, Function<ChargedHold, Optional<Long>> slowSince) {
        for (ChargedHold hold : root.holds()) {
            String host = hold.client().host();
            Optional<Long> since = slowSince
                    .apply(hold)
                    .filter(nanos -> hold.pattern()
                                    .clientsSince(nanos)
                                    .filter(client -> client.host().equals(host))
                                    .count()
                            == 1);
            if (since.isPresent()) {
                long causedNanos =
                        account.hosts().of(host).since(fromNanos, nowNanos).get(Item.CAUSED_NANOS);
                return new Root(
                        root.holds(),
                        Optional.empty(),
                        Math.max(root.causedNanos(), causedNanos),
                        Math.clamp(since.get(), fromNanos, root.sinceNanos()));
            }
        }
        return root;
    }

    /** A working leader causes nothing, however long its standbys wait. */
    private long causedNanos(ChargedHold hold) {
        if (account.isWaitingNormal(hold.key()) && !hold.client().isDisconnected()) {
            return 0;
        }
        long totalNanos = tree.costOf(hold).waitedNanos();
        boolean exceedsWindow = Math.max(hold.grantedNanos(), tracker.coverage().fromNanos(nowNanos)) < fromNanos;
        return account.keys()
                .of(hold.key())
                .filter(_ -> exceedsWindow)
                .map(key -> Math.min(
                        totalNanos, key.ledger().since(fromNanos, nowNanos).get(Item.CAUSED_NANOS)))
                .orElse(totalNanos);
    }

    private Blocker.Conduct conductOf(ChargedHold hold) {
        if (hold.client().isDisconnected()) {
            return Blocker.Conduct.UNEXPLAINED;
        }
        if (hold.role() == HolderRole.LEADER && account.isWaitingNormal(hold.key())) {
            return Blocker.Conduct.LEADER;
        }
        if (hold.role() == HolderRole.FIRST_LEADER) {
            return Blocker.Conduct.PERHAPS_LEADER;
        }
        return hold.isUsualAt(nowNanos) ? Blocker.Conduct.USUAL : Blocker.Conduct.UNEXPLAINED;
    }

    /** Describes the keys and clients below one root, and counts them. */
    private final class Tree {
        private final List<Key> keys = new ArrayList<>();
        private int listedClients;
        private int waiting;

        Blocker describe(Root root) {
            boolean isConvoy = root.convoy().isPresent();
            List<Blocker.BlockedKey> own = new ArrayList<>();
            int direct = 0;
            for (ChargedHold hold : root.holds()) {
                Blocker.BlockedKey key = isConvoy
                        ? key(hold.key(), root.causedNanos(), root.sinceNanos())
                        : key(hold.key(), causedNanos(hold), wantedSinceNanos(hold));
                direct += key.waiting();
                if (key.waiting() > 0 && own.size() < MAX_LISTED) {
                    own.add(key);
                }
            }
            Client client = root.holds().getFirst().client();
            ObservedHolder holder =
                    Objects.requireNonNull(own.getFirst().state().holder());
            ClientSnapshot snapshot = snapshots.of(client, holder.owner(), holder.openConnection(), holder.address());
            int heldKeys = isConvoy
                    ? 1
                    : Math.max(
                            own.size(),
                            tracker.keysByClient().of(client, nowNanos).count());
            return new Blocker(
                    isConvoy ? snapshot.about(new Subject.OfKey(own.getFirst().key())) : snapshot,
                    holder,
                    List.copyOf(own),
                    direct,
                    waiting - direct,
                    root.causedNanos(),
                    root.sinceNanos(),
                    isGrowing(root.sinceNanos()),
                    heldKeys,
                    root.convoy(),
                    root.holds().stream()
                            .filter(BlockerFinder.this::isWanted)
                            .map(BlockerFinder.this::conductOf)
                            .max(Comparator.naturalOrder())
                            .orElseThrow());
        }

        private Blocker.BlockedKey key(Key key, long causedNanos, long sinceNanos) {
            keys.add(key);
            int unlisted = tracker.queues().unseen(key, nowNanos).stream()
                    .mapToInt(WaiterGroup::count)
                    .sum();
            int requests = unlisted + tree.waitsAt(key).size();
            waiting += requests;
            List<Blocker.BlockedClient> victims = new ArrayList<>();
            tree.waitsAt(key).stream()
                    .collect(Collectors.groupingBy(Wait::client, LinkedHashMap::new, Collectors.toList()))
                    .forEach((client, waits) -> {
                        boolean isListed = listedClients++ < MAX_LISTED;
                        Blocker.BlockedClient victim = victim(client, waits, sinceNanos);
                        if (isListed) {
                            victims.add(victim);
                        }
                    });
            ReportedKey state = Objects.requireNonNull(tracker.keys().all().get(key));
            return new Blocker.BlockedKey(state, requests, causedNanos, sinceNanos, List.copyOf(victims));
        }

        private Blocker.BlockedClient victim(Client client, List<Wait> waits, long blockedSinceNanos) {
            Wait first = Collections.min(waits, Comparator.comparingLong(Wait::sinceNanos));
            long sinceNanos = Math.max(blockedSinceNanos, first.sinceNanos());
            List<Blocker.BlockedKey> behind = waits.stream()
                    .flatMap(wait -> tree.keysBehind(wait).stream())
                    .filter(tracker.keys().all()::containsKey)
                    .map(key -> key(key, tree.agesAt(key, sinceNanos), sinceNanos))
                    .filter(key -> key.waiting() > 0)
                    .toList();
            return new Blocker.BlockedClient(
                    snapshots.of(client, first.owner(), first.queued().connection(), first.address()),
                    waits.size(),
                    sinceNanos,
                    waits.stream()
                            .mapToLong(wait -> wait.waitedNanos(blockedSinceNanos, nowNanos))
                            .sum(),
                    behind);
        }

        /** Compares with the earlier peak, because a queue fluctuates when clients time out and retry. */
        private boolean isGrowing(long sinceNanos) {
            long fromNanos = Math.max(
                    Math.max(nowNanos - QueueTrend.OVER_NANOS, sinceNanos),
                    tracker.coverage().unbrokenSinceNanos(nowNanos));
            // A gap may end after the last moment at which the keys were seen.
            int slots = (int) (Math.max(0, nowNanos - fromNanos) / Ledger.SLOT_NANOS) * 2 / 3;
            long[] earlier = new long[slots];
            keys.stream()
                    .limit(MAX_LISTED)
                    .flatMap(key -> account.keys().of(key).stream())
                    .forEach(key -> {
                        long[] most = key.ledger().highest(Item.MOST_WAITERS, fromNanos, Ledger.SLOT_NANOS, slots);
                        Arrays.setAll(earlier, slot -> earlier[slot] + most[slot]);
                    });
            return waiting > 1
                    && Arrays.stream(earlier).max().stream()
                            .anyMatch(peak -> QueueTrend.of((double) peak, waiting) == QueueTrend.GROWING);
        }
    }
}
