package io.ticketing.app.operations.testing;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.periods.Period;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.SumsEntry;
import io.ticketing.observer.proto.SumsPeriod;
import io.ticketing.observer.proto.SumsRow;
import io.ticketing.observer.proto.SumsTable;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Makes the journal's sums of a past, as they are stored. */
public final class TestSums {
    private TestSums() {}

    /** Returns a row whose requests were all granted and released, apart from the time-outs. */
    public static SumsRow row(String name, long grants, long timeouts, long holdMillis) {
        return SumsRow.newBuilder()
                .setName(name)
                .setGrants(grants)
                .setReleases(grants)
                .setHeldMicros(grants * holdMillis * 1_000)
                .setTimeouts(timeouts)
                .setWaitedMicros(timeouts * 2_000_000)
                .build();
    }

    /**
     * Returns whole steps that end with the running one. Each table gets the number of steps that its step lies back.
     */
    public static List<JournalEntry> steps(
            Period period,
            long nowMillis,
            int count,
            IntFunction<List<SumsRow>> patterns,
            IntFunction<List<SumsRow>> hosts) {
        return IntStream.range(0, count)
                .mapToObj(back -> {
                    long startMillis = period.stepAt(nowMillis) - back * period.stepMillis();
                    long untilMillis = Math.min(nowMillis, startMillis + period.stepMillis());
                    SumsPeriod stored = SumsPeriod.valueOf("SUMS_PERIOD_" + period);
                    return JournalEntry.newBuilder()
                            .setId(stored.getNumber() + "-" + startMillis / period.stepMillis())
                            .setWrittenMillis(untilMillis)
                            .setSums(SumsEntry.newBuilder()
                                    .setPeriod(stored)
                                    .setStartMillis(startMillis)
                                    .setUntilMillis(untilMillis)
                                    .setObservedNanos(TimeUnit.MILLISECONDS.toNanos(untilMillis - startMillis))
                                    .setPatterns(table(patterns.apply(back)))
                                    .setHosts(table(hosts.apply(back))))
                            .build();
                })
                .toList();
    }

    private static ByteString table(List<SumsRow> rows) {
        return SumsTable.newBuilder().addAllRows(rows).build().toByteString();
    }
}
