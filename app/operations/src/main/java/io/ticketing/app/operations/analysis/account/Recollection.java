package io.ticketing.app.operations.analysis.account;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.ledger.LearnedPeriod;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualKey;
import io.ticketing.observer.proto.UsualTraffic;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the journal says about one pattern, on the local monotonic clock. Instances are immutable.
 *
 * @param entries the pattern's entry, or those of the keys that only this reader's table of names makes one pattern
 * @param observedSinceNanos when this reader's own observation began
 */
record Recollection(List<UsualEntry> entries, ClockMapping clock, LearnedPeriod period, long observedSinceNanos) {
    static final Recollection NONE = new Recollection(List.of(), new ClockMapping(0, 0), LearnedPeriod.NONE, 0);

    /** A new reader needs this long to notice harm that was already going on. */
    private static final long NOTICE_NANOS = TimeWindow.MINUTE.nanos();

    /** An entry that is dated in the future must not keep the reader from learning until then. */
    static Recollection of(List<UsualEntry> entries, ClockMapping clock, long observedSinceNanos, long nowNanos) {
        LearnedPeriod period = entries.stream()
                .map(entry -> new LearnedPeriod(
                        clock.nanosAt(entry.getSinceMillis()),
                        Math.min(clock.nanosAt(entry.getUntilMillis()), Math.max(nowNanos, clock.nowNanos()))))
                .reduce(LearnedPeriod.NONE, LearnedPeriod::and);
        return new Recollection(entries, clock, period, observedSinceNanos);
    }

    /** Returns whether this tells of a time that is known neither from an earlier recollection nor from the events. */
    boolean addsTo(Recollection earlier) {
        return earlier.period.untilNanos() < Math.min(period.untilNanos(), observedSinceNanos)
                && period.sinceNanos() < observedSinceNanos;
    }

    /** Returns whether the harm that the writer last saw may still go on unnoticed. */
    boolean mayBeHarmedAt(long nanos) {
        return nanos <= harmedUntilNanos() && nanos > period.untilNanos();
    }

    /** Returns whether this reader has only the journal to tell it what was usual before this instant. */
    boolean standsInAt(long nanos) {
        return !entries.isEmpty() && nanos <= observedSinceNanos + NOTICE_NANOS;
    }

    private long harmedUntilNanos() {
        for (UsualEntry entry : entries) {
            if (entry.getHarmedSinceMillis() != 0) {
                return Math.max(period.untilNanos(), observedSinceNanos) + NOTICE_NANOS;
            }
        }
        return Long.MIN_VALUE;
    }

    void fill(Ledger ofPattern) {
        fill(ofPattern, entries.stream().filter(UsualEntry::hasCalm).map(UsualEntry::getCalm));
        ofPattern.recallFailures(entries, period);
        ofPattern.markIncident(harmedUntilNanos());
    }

    void fill(Ledger ofKey, Key key) {
        if (!entries.isEmpty()) {
            ByteString bytes = ByteString.copyFrom(key.bytes());
            Stream<UsualKey> own = entries.stream()
                    .flatMap(entry -> entry.getKeysList().stream())
                    .filter(one -> one.getKey().equals(bytes));
            fill(ofKey, own.filter(UsualKey::hasCalm).map(UsualKey::getCalm));
        }
    }

    private void fill(Ledger ledger, Stream<UsualTraffic> parts) {
        List<UsualTraffic> calm = parts.toList();
        calm.stream().mapToLong(UsualTraffic::getUntilMillis).max().ifPresent(millis -> {
            long untilNanos = Math.max(Math.min(clock.nanosAt(millis), period.untilNanos()), harmedUntilNanos());
            ledger.recallCalm(calm, new LearnedPeriod(period.sinceNanos(), untilNanos));
        });
    }
}
