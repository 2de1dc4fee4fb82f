package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.FindingCodec;
import io.ticketing.app.operations.analysis.findings.SentenceCodec;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Map;
import java.util.Optional;

/**
 * Converts incidents to entries of the journal and back. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
public record IncidentCodec(ClockMapping clock) {
    public JournalEntry encode(IncidentRecord record, long nowNanos) {
        IncidentEntry.Builder entry = IncidentEntry.newBuilder()
                .setSubject(record.subject())
                .setSinceMillis(clock.wallMillisAt(record.sinceNanos()))
                .setLastMillis(clock.wallMillisAt(record.lastNanos()))
                .setEndedMillis(
                        record.state() == IncidentRecord.State.ENDED ? clock.wallMillisAt(record.knownNanos()) : 0)
                .setQuiet(record.state() == IncidentRecord.State.QUIET)
                .setCritical(record.isCritical())
                .setTeam(record.team())
                .addAllSufferers(record.sufferers())
                .addAllCulprits(record.culprits())
                .setFailed(record.failed());
        record.key().map(SentenceCodec::encode).ifPresent(entry::setKey);
        record.harm().map(new SentenceCodec(clock)::encode).ifPresent(entry::setHarm);
        record.cause().map(new FindingCodec(clock)::encode).ifPresent(entry::setCause);
        return JournalEntry.newBuilder()
                .setId(record.id())
                .setWrittenMillis(clock.wallMillisAt(nowNanos))
                .setIncident(entry)
                .build();
    }

    /** Returns the incident as its monitor last knew it. */
    public IncidentRecord decode(JournalEntry stored) {
        IncidentEntry entry = stored.getIncident();
        boolean hasEnded = entry.getEndedMillis() != 0;
        return new IncidentRecord(
                stored.getId(),
                entry.getSubject(),
                SentenceCodec.decodeKey(entry.getKey()),
                hasEnded
                        ? IncidentRecord.State.ENDED
                        : entry.getQuiet() ? IncidentRecord.State.QUIET : IncidentRecord.State.OPEN,
                clock.nanosAt(entry.getSinceMillis()),
                clock.nanosAt(entry.getLastMillis()),
                clock.nanosAt(hasEnded ? entry.getEndedMillis() : stored.getWrittenMillis()),
                entry.getCritical(),
                entry.getTeam(),
                entry.getSufferersList(),
                entry.getCulpritsList(),
                entry.hasHarm() ? Optional.of(new SentenceCodec(clock).decode(entry.getHarm())) : Optional.empty(),
                entry.getFailed(),
                new FindingCodec(clock).decode(entry.getCause(), Map.of()));
    }
}
