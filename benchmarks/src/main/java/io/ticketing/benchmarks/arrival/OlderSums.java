package io.ticketing.benchmarks.arrival;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.SumsEntry;
import io.ticketing.observer.proto.SumsPeriod;
import io.ticketing.observer.proto.SumsRow;
import io.ticketing.observer.proto.SumsTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** Fills the journal with the sums of two months, for as many patterns as a monitor keeps. */
final class OlderSums {
    static final String PATTERN = "depot-";
    static final int PATTERNS = 500;

    private static final int HOSTS = 200;

    private OlderSums() {}

    /** Returns the whole steps of each period, and of the one before, that end before this instant. */
    static List<JournalEntry> before(long untilMillis) {
        List<JournalEntry> entries = new ArrayList<>();
        for (Period period : Period.values()) {
            SumsPeriod stored = SumsPeriod.valueOf("SUMS_PERIOD_" + period);
            long hours = TimeUnit.MILLISECONDS.toHours(period.stepMillis());
            for (int back = 2 * period.steps() - 1; back > 0; back--) {
                long startMillis = period.stepAt(untilMillis) - back * period.stepMillis();
                entries.add(JournalEntry.newBuilder()
                        .setId(stored.getNumber() + "-" + startMillis / period.stepMillis())
                        .setWrittenMillis(startMillis + period.stepMillis())
                        .setSums(SumsEntry.newBuilder()
                                .setPeriod(stored)
                                .setStartMillis(startMillis)
                                .setUntilMillis(startMillis + period.stepMillis())
                                .setObservedNanos(TimeUnit.HOURS.toNanos(hours))
                                .setPatterns(table(PATTERNS, number -> PATTERN + lettersOf(number) + ":*", hours, back))
                                .setHosts(table(HOSTS, number -> "10.8.0." + number, hours, back)))
                        .build());
            }
        }
        return entries;
    }

    /** Digits would be an id, which no pattern has. */
    private static String lettersOf(int number) {
        return Character.toString('a' + number / 26) + Character.toString('a' + number % 26);
    }

    /** The later rows get worse as time passes. */
    private static ByteString table(int rows, IntFunction<String> name, long hours, int stepsBack) {
        SumsTable.Builder table = SumsTable.newBuilder();
        for (int number = 0; number < rows; number++) {
            long grants = hours * (1_000 + 37L * number);
            long timeouts = hours * number / (stepsBack + 10);
            table.addRows(SumsRow.newBuilder()
                    .setName(name.apply(number))
                    .setGrants(grants)
                    .setReleases(grants)
                    .setTimeouts(timeouts)
                    .setHeldMicros(grants * (20_000 + 4_000L * number / stepsBack))
                    .setWaitedMicros(grants * 900 + timeouts * 5_000_000)
                    .setCausedMicros(grants * 900 + timeouts * 5_000_000));
        }
        return table.build().toByteString();
    }
}
