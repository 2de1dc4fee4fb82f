package io.ticketing.app.operations.recording;

import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.recording.proto.RecordedJournal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The journal that a recording carries. Instances are immutable, and times are by the recording's clock.
 *
 * <p>A server keeps only the last version of an entry, so the entries that a file begins with may tell of a later time
 * than the one that is shown. Of those, only the usual values and the names are taken early, because they change slowly.
 * So are the notes, because an incident's true cause is often written down after the recording has ended.
 */
public final class PastJournal {
    /** A file has the entries of this much time before its start, so that a replay can show the last hour. */
    public static final long BEFORE_NANOS = TimeUnit.HOURS.toNanos(1);

    static final PastJournal NONE = new PastJournal(Journal.NONE.clock(), List.of(), List.of());

    /** Usual values that were written even later may be those of another version of the application. */
    private static final long USUAL_AHEAD_MILLIS = TimeUnit.HOURS.toMillis(1);

    private static final long WATCH_STEP_MILLIS = TimeUnit.NANOSECONDS.toMillis(WatchedTime.RENEWAL_NANOS);

    private final ClockMapping clock;

    /** All versions of all entries, the oldest first. */
    private final List<JournalEntry> versions;

    /** The incidents and usual values that the file begins with. It lacks their earlier versions. */
    private final List<JournalEntry> summedUp;

    private PastJournal(ClockMapping clock, List<JournalEntry> versions, List<JournalEntry> summedUp) {
        this.clock = clock;
        this.versions = versions;
        this.summedUp = summedUp;
    }

    /** Joins the parts of a file. The clock's own instant must be the end of the file, up to which the usual values count. */
    static PastJournal of(ClockMapping clock, List<RecordedJournal> parts) {
        return new PastJournal(
                clock,
                parts.stream()
                        .flatMap(part -> part.getEntriesList().stream())
                        .filter(entry -> !entry.hasDiagnosis())
                        .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis))
                        .toList(),
                parts.getFirst().getEntriesList().stream()
                        .filter(entry -> entry.hasIncident() || entry.hasUsual())
                        .toList());
    }

    /** Adds the conclusions that a live journal has from before this instant. Its monotonic clock must be the recording's. */
    PastJournal withEarlier(Journal live, long startNanos) {
        long startMillis = live.clock().wallMillisAt(startNanos);
        Stream<JournalEntry> earlier = live.all()
                .filter(entry -> entry.hasIncident()
                        || entry.hasWarning()
                        || entry.hasWatch()
                        || entry.hasRelease()
                        || entry.hasNote())
                .filter(entry -> (entry.hasNote() ? tellsFromMillis(entry) : entry.getWrittenMillis()) < startMillis);
        return new PastJournal(
                versions.isEmpty() ? live.clock() : clock,
                Stream.concat(earlier, versions.stream())
                        .distinct()
                        .sorted(Comparator.comparingLong(JournalEntry::getWrittenMillis))
                        .toList(),
                summedUp);
    }

    /** Returns a live journal without the entries that say nothing about the time until this instant. */
    public static Journal until(Journal live, long endNanos) {
        long endMillis = live.clock().wallMillisAt(endNanos);
        return Journal.of(
                live.clock(),
                live.all().filter(entry -> tellsFromMillis(entry) <= endMillis).toList());
    }

    private static long tellsFromMillis(JournalEntry entry) {
        return switch (entry.getKindCase()) {
            case INCIDENT -> entry.getIncident().getSinceMillis();
            case NOTE -> entry.getNote().getSinceMillis();
            case WATCH -> entry.getWatch().getSinceMillis();
            case USUAL -> entry.getWrittenMillis() - USUAL_AHEAD_MILLIS;
            case NAMES -> Long.MIN_VALUE;
            case WARNING, DIAGNOSIS, RELEASE, NODE, MINUTE, SUMS, KIND_NOT_SET -> entry.getWrittenMillis();
        };
    }

    /** Returns a journal with only the last table of names, which applies to the whole recording. */
    public Journal names() {
        return Journal.of(
                clock, versions.stream().filter(JournalEntry::hasNames).toList());
    }

    /** Returns a new cursor, which has not been at any instant. */
    public Cursor cursor() {
        return new Cursor();
    }

    /** Tells what was known at one instant after another. This class is not thread-safe. */
    public final class Cursor {
        private final Map<String, JournalEntry> watches = new HashMap<>();
        private Journal known = Journal.NONE;
        private int next;
        private long watchesDueMillis = Long.MIN_VALUE;

        /** Returns the journal at this instant, if it differs from the one before. The instants must not go back. */
        public Optional<Journal> advanceTo(long nanos) {
            if (versions.isEmpty()) {
                return Optional.empty();
            }
            long millis = clock.wallMillisAt(nanos);
            Journal before = known;
            List<JournalEntry> news = new ArrayList<>();
            if (known.equals(Journal.NONE)) {
                known = names();
                versions.stream().filter(JournalEntry::hasWatch).forEach(watch -> watches.put(watch.getId(), watch));
                news.addAll(earlyUsualValues(millis));
                versions.stream().filter(JournalEntry::hasNote).forEach(news::add);
            }
            for (; next < versions.size() && versions.get(next).getWrittenMillis() <= millis; next++) {
                if (!versions.get(next).hasWatch()) {
                    news.add(versions.get(next));
                }
            }
            if (!news.isEmpty() || millis >= watchesDueMillis) {
                watchesDueMillis = millis + WATCH_STEP_MILLIS;
                news.addAll(watchesAt(millis));
                known = known.with(news);
            }
            return known.equals(before) ? Optional.empty() : Optional.of(known);
        }

        /** Returns the usual values that were written later, without the grants and delays that are still to come. */
        private List<JournalEntry> earlyUsualValues(long millis) {
            List<JournalEntry> early = new ArrayList<>();
            for (JournalEntry entry : summedUp) {
                if (entry.hasUsual() && entry.getWrittenMillis() > millis) {
                    UsualEntry usual = entry.getUsual();
                    early.add(entry.toBuilder()
                            .setWrittenMillis(millis)
                            .setUsual(usual.toBuilder()
                                    .setLastGrantMillis(unlessAfter(millis, usual.getLastGrantMillis()))
                                    .setPassedDelayMillis(unlessAfter(millis, usual.getPassedDelayMillis())))
                            .build());
                }
            }
            return early;
        }

        private static long unlessAfter(long millis, long value) {
            return value > millis ? 0 : value;
        }

        /**
         * Where a monitor watched, only its incidents are listed. So its watch must end at an incident of which the file does
         * not tell what the monitor knew at the time.
         */
        private List<JournalEntry> watchesAt(long millis) {
            long untilMillis = summedUp.stream()
                    .filter(entry -> entry.hasIncident() && entry.getWrittenMillis() > millis)
                    .mapToLong(entry -> entry.getIncident().getSinceMillis())
                    .reduce(millis, Math::min);
            Map<String, JournalEntry> shown = known.of(JournalEntry.KindCase.WATCH);
            return watches.values().stream()
                    .filter(entry -> entry.getWatch().getSinceMillis() <= untilMillis)
                    .map(entry -> entry.toBuilder()
                            .setWrittenMillis(millis)
                            .setWatch(entry.getWatch().toBuilder()
                                    .setUntilMillis(Math.min(entry.getWatch().getUntilMillis(), untilMillis)))
                            .build())
                    .filter(entry -> !shown.containsKey(entry.getId())
                            || !shown.get(entry.getId()).getWatch().equals(entry.getWatch()))
                    .toList();
        }
    }
}
