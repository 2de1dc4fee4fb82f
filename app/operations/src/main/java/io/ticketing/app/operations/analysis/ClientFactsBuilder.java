package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.ClientFacts.Counts;
import io.ticketing.app.operations.analysis.ClientFacts.Row;
import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.Habits;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.platform.words.NaturalOrder;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.FirstFew;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the {@link ClientFacts} of one client at one instant. It reads all keys. Use an instance once. */
final class ClientFactsBuilder {
    private static final int MAX_SINGLES = 500;

    private static final Comparator<Claim> HELD_LONGEST_FIRST = Comparator.<Claim, Boolean>comparing(
                    claim -> claim.counts().held() == 0)
            .thenComparingLong(Claim::sinceNanos)
            .thenComparing(claim -> claim.state().key(), NaturalOrder.KEYS);

    private final ClientScope client;
    private final Account account;
    private final LockTracker tracker;
    private final long nowNanos;
    private final Habits habits;
    private final Map<Key, Claim> claims = new HashMap<>();
    private final Map<KeyPattern, List<String>> otherUsers = new HashMap<>();
    private int unattributed;

    /** The client's hold of one key and its waits for it. The age is that of the hold, if it has one. */
    private record Claim(ReportedKey state, KeyPattern pattern, KeyProfile profile, Counts counts, long sinceNanos) {
        Claim plusWait(Claim wait) {
            return new Claim(
                    state,
                    pattern,
                    profile,
                    new Counts(counts.held(), counts.waits() + 1, counts.waiters()),
                    counts.held() > 0 ? sinceNanos : Math.min(sinceNanos, wait.sinceNanos));
        }

        boolean isMarker() {
            return counts.held() > 0 && profile.is(KeyUse.MARKER);
        }

        long leaseNanos() {
            ObservedHolder holder = state.holder();
            return holder == null || counts.held() == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(holder.leaseMillis());
        }
    }

    ClientFactsBuilder(ClientScope client, Account account, long nowNanos) {
        this.client = client;
        this.account = account;
        this.tracker = account.tracker();
        this.nowNanos = nowNanos;
        this.habits = account.holdings().of(client, nowNanos);
    }

    ClientFacts build() {
        tracker.keys().all().values().forEach(this::addHold);
        tracker.queues().all().stream()
                .filter(wait -> client.includes(wait.address()))
                .forEach(this::addWait);
        List<Claim> lasting = claims.values().stream()
                .filter(claim -> !claim.isMarker() && nowNanos - claim.sinceNanos() >= ClientFacts.LONG_NANOS)
                .toList();
        List<Claim> singles = FirstFew.of(
                lasting.stream(),
                MAX_SINGLES,
                Comparator.<Claim, Boolean>comparing(claim -> claim.counts().waiters() == 0)
                        .thenComparing(HELD_LONGEST_FIRST));
        List<Row> rows = rows(singles);
        return new ClientFacts(
                rows,
                now(lasting.size() - singles.size()),
                usual(rows),
                habits.hosts().stream().sorted().toList(),
                inOrder(rows.stream().flatMap(row -> row.others().stream())));
    }

    private void addHold(ReportedKey state) {
        ObservedHolder holder = state.holder();
        if (holder == null) {
            return;
        }
        if (holder.address().isEmpty()) {
            unattributed++;
        } else if (client.includes(holder.address())) {
            Claim claim = claim(state, new Counts(1, 0, state.waiters()), holder.grantedNanos());
            claims.put(state.key(), claim);
            habits.use(ClientId.hostOf(holder.address()), claim.pattern(), state.key(), holder.grantedNanos())
                    .holdsSince(holder.grantedNanos());
        }
    }

    private void addWait(Wait wait) {
        for (Key key : wait.queued().keys()) {
            ReportedKey state = tracker.keys().all().get(key);
            if (state != null) {
                Claim claim = claim(state, new Counts(0, 1, state.waiters()), wait.sinceNanos());
                claims.merge(key, claim, Claim::plusWait);
                var _ = habits.use(ClientId.hostOf(wait.address()), claim.pattern(), key, wait.sinceNanos());
            }
        }
    }

    private Claim claim(ReportedKey state, Counts counts, long sinceNanos) {
        PatternAccounts patterns = account.patterns();
        return new Claim(state, patterns.groupOf(state.key()), patterns.profileOf(state.key()), counts, sinceNanos);
    }

    /** The patterns come first and in a fixed order, so that no hold that begins or ends moves them. */
    private List<Row> rows(List<Claim> singles) {
        Map<Key, Claim> listed =
                singles.stream().collect(Collectors.toMap(claim -> claim.state().key(), claim -> claim));
        Map<KeyPattern, List<Claim>> byPattern =
                claims.values().stream().collect(Collectors.groupingBy(Claim::pattern));
        List<Row> rows = new ArrayList<>();
        habits.byPattern().forEach((pattern, habit) -> {
            List<Claim> all = byPattern.getOrDefault(pattern, List.of());
            List<Claim> summed = all.stream()
                    .filter(claim -> !listed.containsKey(claim.state().key()))
                    .toList();
            if (!pattern.hasId() && all.size() > summed.size()) {
                rows.add(singleRow(all.getFirst(), Optional.of(habit)));
            } else if (habit.hasPast() || !summed.isEmpty()) {
                rows.add(sumRow(pattern, habit, summed));
            }
        });
        rows.sort(Comparator.comparing(row -> row.pattern().text()));
        singles.stream()
                .filter(claim -> claim.pattern().hasId())
                .sorted(HELD_LONGEST_FIRST)
                .forEach(claim -> rows.add(singleRow(claim, Optional.empty())));
        return List.copyOf(rows);
    }

    /** {@code habit} is present if the key is its own pattern, so that this is the only row for both. */
    private Row singleRow(Claim claim, Optional<Habits.Habit> habit) {
        long leaseNanos = habit.map(Habits.Habit::leaseNanos).orElse(0L);
        List<String> waiting =
                namesOfOthers(tracker.queues().at(claim.state().key()).stream().map(Wait::client));
        List<String> others = waiting.isEmpty() || !claim.pattern().hasId()
                ? inOrder(Stream.concat(
                        waiting.stream(),
                        otherUsersOf(claim.pattern(), claim.state().key()).stream()))
                : waiting;
        return new Row(
                claim.pattern(),
                Optional.of(new ClientFacts.Single(claim.state(), claim.sinceNanos())),
                claim.counts(),
                claim.profile().use(),
                habit.map(this::shareOf).orElseGet(OptionalDouble::empty),
                leaseNanos,
                claim.counts().held() > 0 || leaseNanos > 0 ? others : List.of());
    }

    private Row sumRow(KeyPattern pattern, Habits.Habit habit, List<Claim> summed) {
        // One lock among markers is what matters.
        KeyProfile profile = summed.stream()
                .min(Comparator.comparing(Claim::isMarker))
                .map(Claim::profile)
                .orElseGet(() -> account.patterns().profileOf(habit.example()));
        boolean canBlock = habit.heldNanos() != Long.MIN_VALUE && !profile.is(KeyUse.MARKER);
        return new Row(
                pattern,
                Optional.empty(),
                summed.stream().map(Claim::counts).reduce(Counts.NONE, Counts::plus),
                profile.use(),
                canBlock ? shareOf(habit) : OptionalDouble.empty(),
                summed.stream().mapToLong(Claim::leaseNanos).reduce(habit.leaseNanos(), Math::max),
                canBlock ? otherUsersOf(pattern, habit.example()) : List.of());
    }

    private OptionalDouble shareOf(Habits.Habit habit) {
        return habit.heldNanos() == Long.MIN_VALUE ? OptionalDouble.empty() : habits.share(List.of(habit));
    }

    private List<String> otherUsersOf(KeyPattern pattern, Key example) {
        return otherUsers.computeIfAbsent(
                pattern,
                _ -> namesOfOthers(account.patterns().of(example).clientsSince(nowNanos - TimeWindow.HOUR.nanos())));
    }

    private List<String> namesOfOthers(Stream<Client> clients) {
        return inOrder(clients.map(Client::host)
                .distinct()
                .filter(host -> !host.isEmpty() && !client.includesHost(host))
                .map(host ->
                        ClientScope.namesOf(host, client.names()).findFirst().orElse(host)));
    }

    private static List<String> inOrder(Stream<String> names) {
        return names.distinct().sorted().toList();
    }

    private ClientFacts.Now now(int unlisted) {
        int markers = count(Claim::isMarker);
        return new ClientFacts.Now(
                count(claim -> claim.counts().held() > 0) - markers,
                count(claim -> claim.counts().waits() > 0),
                markers,
                count(claim ->
                        claim.isMarker() && claim.profile().declared().use().isEmpty()),
                unlisted,
                unattributed,
                tracker.isCurrent()
                        && tracker.keys().isRead()
                        && tracker.keysLeftOut() == 0
                        && !tracker.coverage().isInGrace(nowNanos),
                claims.values().stream()
                        .filter(claim -> claim.counts().held() > 0)
                        .limit(MAX_SINGLES)
                        .map(claim -> tracker.keys().token(claim.state().key()))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    private int count(Predicate<Claim> test) {
        return (int) claims.values().stream().filter(test).count();
    }

    private ClientFacts.Usual usual(List<Row> rows) {
        List<Habits.Habit> locks = rows.stream()
                .filter(row -> !row.is(KeyUse.MARKER))
                .map(Row::pattern)
                .distinct()
                .flatMap(pattern -> Stream.ofNullable(habits.byPattern().get(pattern)))
                .toList();
        return new ClientFacts.Usual(
                habits.share(locks),
                habits.observedNanos(),
                locks.stream()
                        .mapToLong(Habits.Habit::heldNanos)
                        .filter(nanos -> nanos != Long.MIN_VALUE)
                        .max());
    }
}
