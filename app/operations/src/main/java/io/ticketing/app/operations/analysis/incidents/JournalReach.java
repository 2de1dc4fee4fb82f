package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import java.util.function.ToLongFunction;

/**
 * Since when a journal has all that was written to it, by the local monotonic clock. It may say that a monitor watched before
 * that, and still lack what the monitor found. Instances are immutable.
 *
 * @param othersNanos for warnings and force releases
 */
public record JournalReach(long incidentsNanos, long othersNanos) {
    /** A node drops whole entries, so a full part of its journal still has some room. */
    private static final double FULL = 0.9;

    /** Returns the reach of a server's journal, which loses the oldest entries of a kind when their part is full. */
    public static JournalReach of(ConsoleState server) {
        return new JournalReach(
                keptNanos(server, JournalEntry.KindCase.INCIDENT, JournalInfo::getIncidentBytes),
                Math.max(
                        keptNanos(server, JournalEntry.KindCase.WARNING, JournalInfo::getWarningBytes),
                        keptNanos(server, JournalEntry.KindCase.RELEASE, JournalInfo::getReleaseBytes)));
    }

    private static long keptNanos(ConsoleState server, JournalEntry.KindCase kind, ToLongFunction<JournalInfo> room) {
        long roomBytes = server.nodes().all().stream()
                .mapToLong(node -> room.applyAsLong(node.facts().welcome().getJournal()))
                .max()
                .orElse(0);
        long bytes = 0;
        long oldestMillis = Long.MAX_VALUE;
        for (JournalEntry entry : server.journal().of(kind).values()) {
            if (!entry.hasRelease() || entry.getRelease().getConfirmed()) {
                bytes += entry.getSerializedSize() + JournalRules.ENTRY_OVERHEAD_BYTES;
                oldestMillis = Math.min(oldestMillis, entry.getWrittenMillis());
            }
        }
        boolean isFull = roomBytes > 0 && bytes >= FULL * roomBytes;
        return isFull ? server.journal().clock().nanosAt(oldestMillis) : Long.MIN_VALUE;
    }
}
