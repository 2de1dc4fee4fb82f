package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.WatchEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * When a monitor has watched the server, by the local monotonic clock. Outside that time, the lack of an incident in the
 * journal says nothing. Instances are immutable.
 *
 * @param periods in the order of time, and apart from each other
 */
public record WatchedTime(List<Period> periods) {
    public static final WatchedTime NEVER = new WatchedTime(List.of());

    /** How often a monitor extends its period in the journal. */
    public static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** A monitor counts as watching for this long after its last entry. */
    static final long PATIENCE_NANOS = 3 * RENEWAL_NANOS;

    /** A time without a break. */
    public record Period(long sinceNanos, long untilNanos) {}

    public static WatchedTime of(Journal journal) {
        List<WatchEntry> watches = journal.of(JournalEntry.KindCase.WATCH).values().stream()
                .map(JournalEntry::getWatch)
                .sorted(Comparator.comparingLong(WatchEntry::getSinceMillis))
                .toList();
        List<Period> periods = new ArrayList<>();
        for (WatchEntry watch : watches) {
            long sinceNanos = journal.clock().nanosAt(watch.getSinceMillis());
            long untilNanos = journal.clock().nanosAt(watch.getUntilMillis());
            if (!periods.isEmpty() && sinceNanos <= periods.getLast().untilNanos() + PATIENCE_NANOS) {
                Period last = periods.removeLast();
                periods.add(new Period(last.sinceNanos(), Math.max(last.untilNanos(), untilNanos)));
            } else {
                periods.add(new Period(sinceNanos, untilNanos));
            }
        }
        return new WatchedTime(List.copyOf(periods));
    }

    public boolean includes(long nanos) {
        return periods.stream()
                .anyMatch(period -> period.sinceNanos() <= nanos && nanos <= period.untilNanos() + PATIENCE_NANOS);
    }

    /** Returns this time with an instant at which a monitor is known to watch, whatever its clock says. */
    WatchedTime including(long nanos) {
        return includes(nanos)
                ? this
                : new WatchedTime(Stream.concat(periods.stream(), Stream.of(new Period(nanos, nanos)))
                        .sorted(Comparator.comparingLong(Period::sinceNanos))
                        .toList());
    }

    /** Returns whether no monitor has seen the end of this time, or has returned to finish what one had begun. */
    boolean misses(long fromNanos, long toNanos) {
        return !includes(toNanos) && (!includes(fromNanos) || periods.getLast().sinceNanos() < toNanos);
    }

    /** Returns when a monitor last watched, or empty if the journal knows of none. */
    public OptionalLong lastNanos() {
        return periods.isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(periods.getLast().untilNanos());
    }

    /** Returns the parts of this time in which no monitor watched. */
    public List<Period> gaps(long fromNanos, long toNanos) {
        List<Period> gaps = new ArrayList<>();
        long atNanos = fromNanos;
        for (Period period : periods) {
            if (period.sinceNanos() > atNanos && atNanos < toNanos) {
                gaps.add(new Period(atNanos, Math.min(period.sinceNanos(), toNanos)));
            }
            atNanos = Math.max(atNanos, period.untilNanos());
        }
        if (atNanos < toNanos && !includes(toNanos)) {
            gaps.add(new Period(atNanos, toNanos));
        }
        return gaps;
    }
}
