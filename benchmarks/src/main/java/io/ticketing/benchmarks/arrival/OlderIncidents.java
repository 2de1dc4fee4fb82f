package io.ticketing.benchmarks.arrival;

import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.WatchEntry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Fills a month with ended copies of one incident. They are all older than a week, so only the list of 30 days has them. */
final class OlderIncidents {
    static final String SUBJECT = "archive";
    static final int COUNT = 999;

    private static final long MINUTE_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final long APART_MILLIS = Duration.ofMinutes(30).toMillis();

    private OlderIncidents() {}

    /** Returns the incidents, a monitor's watch and the server's minutes for the 29 days before this instant. */
    static List<JournalEntry> like(IncidentEntry incident, long untilMillis) {
        long firstMillis = untilMillis - Duration.ofDays(29).toMillis();
        List<JournalEntry> entries = new ArrayList<>();
        for (int number = 0; number < COUNT; number++) {
            long sinceMillis = firstMillis + number * APART_MILLIS;
            long endMillis = sinceMillis + Shop.HANG_AGE.toMillis();
            IncidentEntry.Builder copy = incident.toBuilder()
                    .setSubject(SUBJECT + number % 20 + ":*")
                    .setSinceMillis(sinceMillis)
                    .setLastMillis(endMillis)
                    .setEndedMillis(endMillis);
            if (copy.hasCause()) {
                copy.getCauseBuilder().setSinceMillis(sinceMillis).setUntilMillis(endMillis);
            }
            entries.add(entry(SUBJECT + number, endMillis).setIncident(copy).build());
        }
        for (long minute = firstMillis / MINUTE_MILLIS; minute < untilMillis / MINUTE_MILLIS; minute++) {
            entries.add(entry(SUBJECT + minute, (minute + 1) * MINUTE_MILLIS)
                    .setMinute(MinuteEntry.newBuilder()
                            .setStartMillis(minute * MINUTE_MILLIS)
                            .setServedNanos(Duration.ofMinutes(1).toNanos())
                            .setGrants(1_000 + minute % 1_440))
                    .build());
        }
        entries.add(entry(SUBJECT, untilMillis)
                .setWatch(WatchEntry.newBuilder().setSinceMillis(firstMillis).setUntilMillis(untilMillis))
                .build());
        return entries;
    }

    private static JournalEntry.Builder entry(String id, long writtenMillis) {
        return JournalEntry.newBuilder().setId(id).setWrittenMillis(writtenMillis);
    }
}
