package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.stored.FindingCodec;
import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Converts incidents to entries of the journal and back. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
public record IncidentCodec(ClockMapping clock) {
    /** An entry has a limited size. */
    private static final int MAX_OTHER_KEYS = 10;

    /** Returns the incident without the id and the date of its entry, which the journal's writer chooses. */
    public IncidentEntry.Builder encode(IncidentRecord record) {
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
                .setFailed(record.cost().failed())
                .setWaitedNanos(record.cost().waitedNanos())
                .setRefusedTries(record.cost().refusedTries())
                .setUnobservedNanos(record.unobservedNanos());
        record.closesNanos().ifPresent(nanos -> entry.setClosesMillis(clock.wallMillisAt(nanos)));
        record.key().map(SentenceCodec::encode).ifPresent(entry::setKey);
        record.harm().map(new SentenceCodec(clock)::encode).ifPresent(entry::setHarm);
        FindingCodec findings = new FindingCodec(clock);
        record.cause().ifPresent(leading -> {
            entry.setCause(findings.encode(leading));
            record.causes().stream()
                    .filter(cause -> !cause.equals(leading))
                    .map(cause -> findings.encode(cause.withoutLocks(MAX_OTHER_KEYS)).toBuilder()
                            .clearEarlier()
                            .clearChart())
                    .forEachOrdered(entry::addOtherCauses);
        });
        return entry;
    }

    /** Returns the incident as its monitor last knew it. */
    public IncidentRecord decode(JournalEntry stored) {
        IncidentEntry entry = stored.getIncident();
        boolean hasEnded = entry.getEndedMillis() != 0;
        FindingCodec findings = new FindingCodec(clock);
        List<Finding> causes = Stream.concat(Stream.of(entry.getCause()), entry.getOtherCausesList().stream())
                .flatMap(cause -> findings.decode(cause, Map.of()).stream())
                .sorted(Comparator.comparingLong(Finding::sinceNanos))
                .toList();
        Cost waits = entry.hasWaitedNanos()
                ? new Cost(
                        0,
                        Plausible.count(entry.getRefusedTries()),
                        SentenceCodec.bounded(Math.max(0, entry.getWaitedNanos())),
                        0)
                : causes.stream().map(Finding::cost).findFirst().orElse(Cost.NONE);
        return new IncidentRecord(
                stored.getId(),
                entry.getSubject(),
                Plausible.key(entry.getKey()),
                hasEnded
                        ? IncidentRecord.State.ENDED
                        : entry.getQuiet() ? IncidentRecord.State.QUIET : IncidentRecord.State.OPEN,
                clock.nanosAt(entry.getSinceMillis()),
                clock.nanosAt(entry.getLastMillis()),
                clock.nanosAt(hasEnded ? entry.getEndedMillis() : stored.getWrittenMillis()),
                findings.instantOf(hasEnded ? 0 : entry.getClosesMillis()),
                entry.getCritical(),
                entry.getTeam(),
                entry.getSufferersList(),
                entry.getCulpritsList(),
                entry.hasHarm() ? Optional.of(new SentenceCodec(clock).decode(entry.getHarm())) : Optional.empty(),
                new Cost(Plausible.count(entry.getFailed()), waits.refusedTries(), waits.waitedNanos(), 0),
                Plausible.nanos(entry.getUnobservedNanos()),
                causes);
    }
}
