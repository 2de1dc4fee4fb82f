package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.WatchEntry;
import java.util.concurrent.TimeUnit;

/** Writes the periods in which a monitor would have paged. This class is not thread-safe. */
final class WatchWriter {
    /** A failover blinds a monitor for a moment, and it misses no page for that. */
    private static final long LONGEST_BREAK_MILLIS = TimeUnit.SECONDS.toMillis(30);

    private JournalEntry last = JournalEntry.getDefaultInstance();
    private long watchedMillis;
    private long writtenNanos;

    void write(Diagnosis diagnosis, Sight sight, Round round) {
        // A monitor sees no keys during an outage, but it pages for the outage itself.
        boolean seesOutage = diagnosis.active().stream()
                .anyMatch(finding -> finding.kind() == FindingKind.UNREACHABLE
                        || finding.kind() == FindingKind.NO_LEADER
                        || finding.kind() == FindingKind.STALLED);
        if (!sight.isObserving() && !seesOutage) {
            return;
        }
        boolean isNew = !last.hasWatch() || Math.abs(round.nowMillis - watchedMillis) > LONGEST_BREAK_MILLIS;
        if (isNew) {
            last = JournalEntry.newBuilder()
                    .setId(round.newId())
                    .setWatch(WatchEntry.newBuilder().setSinceMillis(round.nowMillis))
                    .build();
        }
        watchedMillis = round.nowMillis;
        if (isNew || round.nowNanos - writtenNanos >= WatchedTime.RENEWAL_NANOS) {
            last = round.write(
                    last.toBuilder().setWatch(last.getWatch().toBuilder().setUntilMillis(round.nowMillis)));
            writtenNanos = round.nowNanos;
        }
    }
}
