package io.ticketing.server.journal;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.SumsPeriod;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of the journal with a size of its own, so that its entries can push out only each other. */
enum Shelf {
    INCIDENTS(10 * 1024, Saving.AT_ONCE),
    WARNINGS(4 * 1024, Saving.AT_ONCE),
    WATCHES(512, Saving.EVERY_MINUTE),
    DIAGNOSIS(1024, Saving.NEVER),
    USUAL_VALUES(5 * 1024, Saving.EVERY_TEN_MINUTES),
    NAMES(1024, Saving.AT_ONCE),
    CONFIRMED_RELEASES(2 * 1024, Saving.AT_ONCE),
    /** Any client can write these without releasing anything. */
    OTHER_RELEASES(1024, Saving.AT_ONCE),
    NOTES(1024, Saving.AT_ONCE),
    NODE_CHANGES(512, Saving.AT_ONCE),
    MINUTES(16 * 1024, Saving.EVERY_MINUTE),
    SUMS_OF_DAYS(3 * 1024, SumsPeriod.SUMS_PERIOD_DAY),
    SUMS_OF_WEEKS(4 * 1024, SumsPeriod.SUMS_PERIOD_WEEK),
    SUMS_OF_MONTHS(4 * 1024, SumsPeriod.SUMS_PERIOD_MONTH);

    /** The size of the whole journal in the heap. */
    static final long ALL_BYTES = Stream.of(values()).mapToLong(Shelf::bytes).sum();

    /** When a new version goes to the disk. What a monitor rewrites all the time waits, because it would wear the disk. */
    enum Saving {
        AT_ONCE,
        EVERY_MINUTE,
        EVERY_TEN_MINUTES,
        /** The entry is out of date before the server has restarted. */
        NEVER
    }

    private final int kibibytes;
    private final Saving saving;
    private final Duration age;

    Shelf(int kibibytes, Saving saving) {
        this(kibibytes, saving, JournalRules.AGE);
    }

    Shelf(int kibibytes, SumsPeriod period) {
        this(kibibytes, Saving.EVERY_TEN_MINUTES, JournalRules.ageOf(period));
    }

    Shelf(int kibibytes, Saving saving, Duration age) {
        this.kibibytes = kibibytes;
        this.saving = saving;
        this.age = age;
    }

    /** Returns the shelf of an entry, or empty if this version does not know its kind. */
    static Optional<Shelf> of(JournalEntry entry) {
        return Optional.ofNullable(
                switch (entry.getKindCase()) {
                    case INCIDENT -> INCIDENTS;
                    case WARNING -> WARNINGS;
                    case WATCH -> WATCHES;
                    case DIAGNOSIS -> DIAGNOSIS;
                    case USUAL -> USUAL_VALUES;
                    case NAMES -> NAMES;
                    case RELEASE -> entry.getRelease().getConfirmed() ? CONFIRMED_RELEASES : OTHER_RELEASES;
                    case NOTE -> NOTES;
                    case NODE -> NODE_CHANGES;
                    case MINUTE -> MINUTES;
                    case SUMS ->
                        switch (entry.getSums().getPeriod()) {
                            case SUMS_PERIOD_DAY -> SUMS_OF_DAYS;
                            case SUMS_PERIOD_WEEK -> SUMS_OF_WEEKS;
                            case SUMS_PERIOD_MONTH -> SUMS_OF_MONTHS;
                            case SUMS_PERIOD_UNSPECIFIED, UNRECOGNIZED -> null;
                        };
                    case KIND_NOT_SET -> null;
                });
    }

    long bytes() {
        return kibibytes * 1024L;
    }

    Saving saving() {
        return saving;
    }

    Duration age() {
        return age;
    }
}
