package io.ticketing.app.operations.analysis.account;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Makes the journal's entries of what is usual, and decides when each is due. Times are from the local monotonic clock.
 * This class is not thread-safe.
 */
final class UsualWriter {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    /** News of a pattern's use or of its first usual values waits only this long. */
    private static final long LOOK_NANOS = 5 * SECOND;

    private static final long SPACING_NANOS = 60 * SECOND;
    private static final int MAX_AT_ONCE = 50;
    private static final int MAX_BUSY_KEYS = 5;

    private final Books books;
    private final Coverage coverage;
    private final Map<KeyPattern, Written> written = new HashMap<>();
    private long lookedNanos = Long.MIN_VALUE;

    /** What was last written for a pattern, without the values that change as mere time passes. */
    private record Written(long atNanos, UsualEntry essence, List<?> gist) {}

    UsualWriter(Books books, Coverage coverage) {
        this.books = books;
        this.coverage = coverage;
    }

    List<JournalEntry> due(Journal journal, long nowNanos, long presentNanos) {
        if (nowNanos < lookedNanos + LOOK_NANOS) {
            return List.of();
        }
        lookedNanos = nowNanos;
        PatternAccounts patterns = books.patterns;
        patterns.useOnlyDeclaredPrefixes();
        List<PatternAccount> accounts = patterns.all().stream()
                .filter(account -> !account.pattern().equals(PatternAccounts.OTHERS))
                .sorted(Comparator.comparingLong(this::writtenNanos))
                .toList();
        written.keySet()
                .retainAll(accounts.stream().map(PatternAccount::pattern).collect(Collectors.toSet()));
        // However many patterns are busy, their figures cost the journal about one entry a second.
        long spacingNanos = Math.max(SPACING_NANOS, accounts.size() * SECOND);
        List<JournalEntry> due = new ArrayList<>();
        for (Iterator<PatternAccount> each = accounts.iterator(); each.hasNext() && due.size() < MAX_AT_ONCE; ) {
            PatternAccount account = each.next();
            ifDue(account, spacingNanos, journal.clock(), nowNanos)
                    .ifPresent(usual -> due.add(entry(account.pattern(), usual, journal, presentNanos)));
        }
        // These come last, so that no values are given up before the wider pattern has them.
        for (Iterator<KeyPattern> each = patterns.retired().iterator(); each.hasNext() && due.size() < MAX_AT_ONCE; ) {
            KeyPattern pattern = each.next();
            each.remove();
            if (journal.of(JournalEntry.KindCase.USUAL).containsKey(pattern.text())) {
                due.add(entry(pattern, UsualEntry.getDefaultInstance(), journal, presentNanos));
            }
        }
        due.forEach(patterns.memory()::noteGrouping);
        return List.copyOf(due);
    }

    private long writtenNanos(PatternAccount account) {
        Written last = written.get(account.pattern());
        return last == null ? Long.MIN_VALUE : last.atNanos();
    }

    private Optional<UsualEntry> ifDue(PatternAccount account, long spacingNanos, ClockMapping clock, long nowNanos) {
        Written last = written.get(account.pattern());
        List<?> uses = account.usage().gist();
        List<?> gist = List.of(
                uses,
                account.ledger().calmForJournal(clock, nowNanos).isPresent(),
                isHarmed(account, nowNanos),
                books.patterns.passedDelayNanos(account.pattern()) > writtenNanos(account));
        if (uses.isEmpty()
                || (last != null
                        && nowNanos - last.atNanos() < (last.gist().equals(gist) ? spacingNanos : 2 * LOOK_NANOS))) {
            return Optional.empty();
        }
        UsualEntry usual = usualOf(account, clock, nowNanos);
        UsualEntry essence = essenceOf(usual);
        if (last != null && last.essence().equals(essence)) {
            return Optional.empty();
        }
        written.put(account.pattern(), new Written(nowNanos, essence, gist));
        account.noteWritten();
        return Optional.of(usual);
    }

    private static boolean isHarmed(PatternAccount account, long nowNanos) {
        return account.ledger().isUnusualAt(nowNanos) || account.recollection().mayBeHarmedAt(nowNanos);
    }

    private UsualEntry usualOf(PatternAccount account, ClockMapping clock, long nowNanos) {
        KeyPattern pattern = account.pattern();
        LearnedPeriod period =
                account.recollection().period().and(new LearnedPeriod(coverage.fromNanos(nowNanos), nowNanos));
        UsualEntry.Builder entry = UsualEntry.newBuilder()
                .setExample(ByteString.copyFrom(account.example().bytes()))
                .setOtherKeys(account.hasOtherKeys())
                .setGrouping(books.patterns.groupingOf(pattern))
                .setSinceMillis(clock.wallMillisAt(period.sinceNanos()))
                .setUntilMillis(clock.wallMillisAt(period.untilNanos()))
                .setLongestHoldNanos(account.longestEndedNanos());
        books.patterns.lastGrantNanos(pattern).ifPresent(nanos -> entry.setLastGrantMillis(clock.wallMillisAt(nanos)));
        long passedNanos = books.patterns.passedDelayNanos(pattern);
        if (passedNanos != Long.MIN_VALUE) {
            entry.setPassedDelayMillis(clock.wallMillisAt(passedNanos));
        }
        account.usage().write(entry, nowNanos);
        account.rounds().write(entry);
        account.ledger().writeFailures(entry);
        account.ledger().calmForJournal(clock, nowNanos).ifPresent(entry::setCalm);
        keysOf(account, clock, nowNanos)
                .forEach((key, one) -> entry.addKeys(one.setKey(ByteString.copyFrom(key.bytes()))));
        if (isHarmed(account, nowNanos)) {
            entry.setHarmedSinceMillis(harmedSinceMillis(account).orElse(entry.getUntilMillis()));
            if (nowNanos - clock.nanosAt(entry.getHarmedSinceMillis()) > LearnedPeriod.OUTDATED_AFTER_NANOS) {
                entry.clearCalm().getKeysBuilderList().forEach(UsualKey.Builder::clearCalm);
            }
        }
        return entry.build();
    }

    /** Returns the beginning of the harm that the pattern's last entry tells of, whoever wrote it. */
    private OptionalLong harmedSinceMillis(PatternAccount account) {
        Written last = written.get(account.pattern());
        return (last == null ? account.recollection().entries() : List.of(last.essence()))
                .stream()
                        .mapToLong(UsualEntry::getHarmedSinceMillis)
                        .filter(millis -> millis > 0)
                        .min();
    }

    private Map<Key, UsualKey.Builder> keysOf(PatternAccount account, ClockMapping clock, long nowNanos) {
        Map<Key, UsualKey.Builder> keys = new TreeMap<>();
        Function<Key, UsualKey.Builder> of = key -> keys.computeIfAbsent(key, _ -> UsualKey.newBuilder());
        account.usage()
                .keysForJournal(nowNanos)
                .forEach((key, holds) -> of.apply(key).setHolds(holds));
        // A key that has always had a queue is compared with itself, and not with its pattern.
        books.keys.all().stream()
                .filter(own -> account.hasOtherKeys()
                        && own.patternAccount().equals(account)
                        && own.weightNanos() >= Tally.FAILURE_NANOS)
                .sorted(Comparator.comparingDouble(KeyAccount::weightNanos).reversed())
                .limit(MAX_BUSY_KEYS)
                .forEach(own -> own.ledger()
                        .calmForJournal(clock, nowNanos)
                        .ifPresent(calm -> of.apply(own.key()).setCalm(calm)));
        account.rounds()
                .keysForJournal()
                .forEach((key, round) -> keys.computeIfPresent(key, (_, one) -> one.setRound(round)));
        return keys;
    }

    private static UsualEntry essenceOf(UsualEntry usual) {
        UsualEntry.Builder essence = usual.toBuilder().clearUntilMillis();
        essence.getCalmBuilder().clearUntilMillis().removeSums(Item.OBSERVED_NANOS.storedName());
        essence.getKeysBuilderList().forEach(UsualKey.Builder::clearCalm);
        return essence.build();
    }

    private static JournalEntry entry(KeyPattern pattern, UsualEntry usual, Journal journal, long presentNanos) {
        return JournalRules.after(
                journal.of(JournalEntry.KindCase.USUAL).get(pattern.text()),
                JournalEntry.newBuilder().setId(pattern.text()).setUsual(usual),
                journal.clock().wallMillisAt(presentNanos));
    }
}
