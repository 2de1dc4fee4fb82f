package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.Series;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The accounts of contended keys. Keys are many, so only those are kept that have recently suffered or caused the most.
 * Their patterns keep the figures of the others. This class is not thread-safe.
 */
public final class KeyAccounts {
    private static final long HALF_LIFE_NANOS = TimeWindow.MINUTE.nanos();

    /** So many harmed keys are judged by themselves, and as many others in turn. If more are harmed, so is their pattern. */
    private static final int MAX_JUDGED = 20;

    /** Harm that is large enough to be reported weighs more than this. */
    private static final long MIN_JUDGED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final Comparator<KeyAccount> HEAVIEST_FIRST =
            Comparator.comparingDouble(KeyAccount::weightNanos).reversed();

    private final PatternAccounts patterns;
    private final Coverage coverage;
    private final int limit;
    private final Map<Key, KeyAccount> byKey = new LinkedHashMap<>();
    private long fadedNanos = Long.MAX_VALUE;
    private List<KeyAccount> judged = List.of();
    private long leftOut;

    KeyAccounts(PatternAccounts patterns, Coverage coverage, int limit) {
        this.patterns = patterns;
        this.coverage = coverage;
        this.limit = limit;
    }

    /** Returns the account of a key, and opens it if necessary. */
    KeyAccount open(Key key) {
        KeyAccount account = byKey.get(key);
        if (account == null) {
            makeRoom();
            account = new KeyAccount(key, patterns, coverage);
            byKey.put(key, account);
        }
        return account;
    }

    /** Opens the account of a key only if no other has to be closed for it. */
    void openIfRoom(Key key) {
        if (byKey.size() < limit) {
            var _ = open(key);
        }
    }

    /** Closes half of the accounts at once, so that a new one has time to gain weight. */
    private void makeRoom() {
        if (byKey.size() >= limit) {
            byKey.values().stream()
                    .sorted(HEAVIEST_FIRST)
                    .skip(limit / 2)
                    .toList()
                    .forEach(light -> byKey.remove(light.key()));
            leftOut += limit - byKey.size();
        }
    }

    void reclassify() {
        byKey.values().forEach(account -> account.reclassify(patterns));
    }

    /**
     * Lets the weights fade, and returns the keys that may be harmed although their patterns are not. Those that are
     * not known to be harmed take turns, because busy and healthy keys can outweigh one that suffers.
     */
    List<KeyAccount> chooseJudged(long nowNanos) {
        double factor = Math.pow(0.5, (nowNanos - Math.min(fadedNanos, nowNanos)) / (double) HALF_LIFE_NANOS);
        fadedNanos = nowNanos;
        byKey.values().forEach(account -> account.fade(factor));
        List<KeyAccount> candidates = byKey.values().stream()
                .filter(account -> account.weightNanos() >= MIN_JUDGED_NANOS
                        && account.patternAccount().hasOtherKeys())
                .sorted(HEAVIEST_FIRST)
                .toList();
        Stream<KeyAccount> harmed = candidates.stream().filter(account -> account.isUnusualAt(nowNanos));
        Stream<KeyAccount> others = candidates.stream()
                .filter(account -> !account.isUnusualAt(nowNanos))
                .sorted(Comparator.comparingLong(Cut::judgedNanos));
        judged.forEach(KeyAccount::forgetHarm);
        judged = Stream.concat(harmed.limit(MAX_JUDGED), others.limit(MAX_JUDGED))
                .sorted(HEAVIEST_FIRST)
                .toList();
        return judged;
    }

    /** Returns the keys that were last judged by themselves. */
    public List<KeyAccount> judged() {
        return judged;
    }

    public Optional<KeyAccount> of(Key key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns a view of all accounts, oldest first. */
    public Collection<KeyAccount> all() {
        return Collections.unmodifiableCollection(byKey.values());
    }

    /** Returns the mean length of a key's queue in each slot of the last five minutes, with its standbys. */
    public Series queueOf(Key key, long nowNanos) {
        Ledger ledger = of(key).map(KeyAccount::fullestLedger).orElseGet(() -> new Ledger(coverage));
        return coverage.whereCounted(ledger.waiters(TimeWindow.FIVE_MINUTES, nowNanos), nowNanos);
    }

    /** Returns how many accounts were closed because of the size limit. */
    public long leftOut() {
        return leftOut;
    }
}
