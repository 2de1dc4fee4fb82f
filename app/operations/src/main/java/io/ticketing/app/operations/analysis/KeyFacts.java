package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Contenders;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the account knows about one key, whether or not it is held. Instances are immutable.
 *
 * @param pattern the pattern under which all views list the key; empty if nothing is known about it
 * @param observedNanos how far back the counts reach: {@link #WINDOW}, or less if the events begin later
 * @param failures how many requests for the key timed out or were refused as busy within {@link #WINDOW}
 * @param refusedTries how many tries found the key taken within the same time
 * @param turnedAway the hosts that have asked in vain in the last minute and have not got the key since, ordered by host
 * @param users the hosts that hold the key, wait for it or are known to have asked for it within {@link #WINDOW}, in
 *     order. If the key shares its pattern with others, only its latest holds are known
 */
public record KeyFacts(
        KeyProfile profile,
        Optional<KeyPattern> pattern,
        long observedNanos,
        long failures,
        long refusedTries,
        List<TurnedAway> turnedAway,
        List<String> users) {
    /** The period that {@code failures} covers. */
    public static final TimeWindow WINDOW = TimeWindow.FIVE_MINUTES;

    /** Nothing is known. */
    public static final KeyFacts NONE =
            new KeyFacts(KeyProfile.UNKNOWN, Optional.empty(), 0, 0, 0, List.of(), List.of());

    /**
     * The requests of one host that were turned away since it last got the key.
     *
     * @param host empty if the server did not report the address
     * @param sinceNanos when the first of them was sent, from the local monotonic clock
     */
    public record TurnedAway(String host, long failures, long refusedTries, long sinceNanos) {

        private TurnedAway plus(TurnedAway other) {
            return new TurnedAway(
                    host,
                    failures + other.failures,
                    refusedTries + other.refusedTries,
                    Math.min(sinceNanos, other.sinceNanos));
        }
    }

    static KeyFacts of(Key key, Account account, long nowNanos) {
        LockTracker tracker = account.tracker();
        PatternAccounts patterns = account.patterns();
        long observedNanos =
                Math.min(WINDOW.nanos(), nowNanos - tracker.coverage().fromNanos(nowNanos));
        KeyPattern group = patterns.groupOf(key);
        // Asking for the profile would open an account for the pattern of any key that an operator types.
        if (!patterns.isKnown(group)) {
            KeyProfile declared =
                    new KeyProfile(Optional.empty(), patterns.declared().of(key), Optional.empty());
            return new KeyFacts(
                    declared, Optional.empty(), observedNanos, 0, 0, List.of(), hostsOf(presentUsers(key, tracker)));
        }
        long beginNanos = WINDOW.beginNanos(nowNanos);
        Optional<KeyAccount> own = account.keys().of(key);
        Optional<Tally> recent = own.map(known -> known.fullestLedger().since(beginNanos, nowNanos));
        return new KeyFacts(
                account.chargedHoldOf(key).map(ChargedHold::profile).orElseGet(() -> patterns.profileOf(key)),
                Optional.of(group),
                observedNanos,
                recent.map(Tally::failures).orElse(0L),
                recent.map(sums -> sums.get(Item.REFUSED_TRIES)).orElse(0L),
                own.map(known -> turnedAway(known.contenders(), nowNanos)).orElse(List.of()),
                hostsOf(Stream.concat(presentUsers(key, tracker), pastUsers(key, account, beginNanos))));
    }

    private static List<String> hostsOf(Stream<Client> clients) {
        return clients.map(Client::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .sorted()
                .toList();
    }

    private static Stream<Client> presentUsers(Key key, LockTracker tracker) {
        return Stream.concat(
                Stream.ofNullable(tracker.keys().holder(key)).map(tracker.holds()::clientOf),
                tracker.queues().at(key).stream().map(Wait::client));
    }

    private static Stream<Client> pastUsers(Key key, Account account, long sinceNanos) {
        PatternAccount pattern = account.patterns().of(key);
        if (pattern.subject().equals(key)) {
            return pattern.clientsSince(sinceNanos);
        }
        return Stream.concat(
                Stream.of(pattern, account.cutOf(key))
                        .flatMap(cut -> cut.releasedSince(sinceNanos).stream())
                        .filter(hold -> hold.key().equals(key))
                        .map(HoldRecord::client),
                account.keys().of(key).stream()
                        .flatMap(own -> own.contenders().attempts().stream())
                        .filter(attempts -> attempts.lastNanos() >= sinceNanos)
                        .map(Contenders.Attempts::client));
    }

    private static List<TurnedAway> turnedAway(Contenders contenders, long nowNanos) {
        Map<String, TurnedAway> byHost = new TreeMap<>();
        for (Contenders.Attempts attempts : contenders.attempts()) {
            if (nowNanos - attempts.lastNanos() <= TimeWindow.MINUTE.nanos()) {
                String host = attempts.client().host();
                long failures = attempts.count() - attempts.refusedTries();
                TurnedAway more = new TurnedAway(host, failures, attempts.refusedTries(), attempts.firstNanos());
                byHost.merge(host, more, TurnedAway::plus);
            }
        }
        return List.copyOf(byHost.values());
    }
}
