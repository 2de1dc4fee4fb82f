package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.account.ServiceLevel;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.ExaminedPeriod;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.ServedRequests;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Converts a monitor's diagnosis to its entry in the journal. {@link StoredDiagnosis} reads that entry. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
public record DiagnosisCodec(ClockMapping clock) {
    /** Each monitor replaces the entry of the one before it. */
    public static final String ID = "diagnosis";

    /** The rest is for the scope and the sender. */
    private static final int MAX_BYTES_OF_FINDINGS = JournalRules.MAX_ENTRY_BYTES - 4_096;

    private static final int MAX_NOTICES = 20;
    private static final int MAX_KEYS_OF_A_NOTICE = 10;

    /**
     * Returns the entry, or empty unless the diagnosis is up to date and has found everything itself. A
     * monitor that repeated what it has only read would keep that finding alive for ever.
     *
     * @param declared what the diagnosis was told about keys
     */
    public Optional<DiagnosisEntry> encode(Diagnosis diagnosis, DeclaredKeys declared) {
        DiagnosisScope scope = diagnosis.scope();
        if (!scope.isComplete() || diagnosis.active().stream().anyMatch(Finding::isFromJournal)) {
            return Optional.empty();
        }
        DiagnosisEntry.Builder entry = DiagnosisEntry.newBuilder()
                .setExamined(encode(scope))
                .setDeclarations(declared.digest())
                .setWhole(diagnosis.leftOut() == 0 && !scope.hasFailed());
        FindingCodec codec = new FindingCodec(clock);
        int roomBytes = MAX_BYTES_OF_FINDINGS;
        for (Finding finding : diagnosis.active()) {
            FindingEntry encoded = codec.encode(finding).toBuilder()
                    .setNumber((int) finding.number())
                    .build();
            boolean fits = encoded.getSerializedSize() <= roomBytes;
            if (fits) {
                roomBytes -= encoded.getSerializedSize();
                entry.addFindings(encoded);
            }
            entry.setWhole(entry.getWhole() && fits && FindingCodec.keepsAllHoldsOf(finding, encoded));
        }
        for (Finding ended : diagnosis.ended()) {
            if (ended.severity() == Severity.NOTICE
                    && ended.kind() != FindingKind.THRESHOLD
                    && entry.getEndedNoticesCount() < MAX_NOTICES) {
                FindingEntry encoded = codec.encode(ended.withoutLocks(MAX_KEYS_OF_A_NOTICE));
                roomBytes -= encoded.getSerializedSize();
                if (roomBytes >= 0) {
                    entry.addEndedNotices(encoded);
                }
            }
        }
        return Optional.of(entry.build());
    }

    private ExaminedPeriod encode(DiagnosisScope scope) {
        ServiceLevel served = scope.served();
        DiagnosisScope.BlindSpots blind = scope.blindSpots();
        return ExaminedPeriod.newBuilder()
                .setSinceMillis(clock.wallMillisAt(scope.fromNanos()))
                .setUntilMillis(clock.wallMillisAt(scope.toNanos()))
                .setUnobservedNanos(scope.unobservedNanos())
                .setEvents(scope.events())
                .setStartedMillis(millisOf(scope.startedNanos()))
                .setServed(ServedRequests.newBuilder()
                        .setPeriodNanos(blind.periodNanos())
                        .setObservedNanos(served.observedNanos())
                        .setGrants(served.grants())
                        .setFailures(served.failures())
                        .setRefusedTries(served.refusedTries())
                        .setStandbyGrants(served.standbyGrants())
                        .setWaitP99Nanos(served.waitP99Nanos())
                        .setRefusedConnections(served.refusedConnections())
                        .setWaiting(served.waiting())
                        .setDowntimeNanos(blind.downtimeNanos())
                        .setTakeoverMillis(millisOf(blind.takeoverNanos()))
                        .setPartial(blind.exist()))
                .build();
    }

    private long millisOf(OptionalLong nanos) {
        return nanos.stream().map(clock::wallMillisAt).findAny().orElse(0);
    }

    DiagnosisScope decode(ExaminedPeriod examined) {
        ServedRequests served = examined.getServed();
        FindingCodec codec = new FindingCodec(clock);
        return new DiagnosisScope(
                DiagnosisScope.ObservationState.LIVE,
                clock.nanosAt(examined.getSinceMillis()),
                clock.nanosAt(examined.getUntilMillis()),
                SentenceCodec.bounded(examined.getUnobservedNanos()),
                examined.getEvents(),
                Optional.empty(),
                codec.instantOf(examined.getStartedMillis()),
                new ServiceLevel(
                        SentenceCodec.bounded(served.getObservedNanos()),
                        served.getGrants(),
                        served.getFailures(),
                        served.getRefusedTries(),
                        served.getStandbyGrants(),
                        SentenceCodec.bounded(served.getWaitP99Nanos()),
                        served.getRefusedConnections(),
                        served.getWaiting()),
                new DiagnosisScope.BlindSpots(
                        SentenceCodec.bounded(served.getPeriodNanos()),
                        SentenceCodec.bounded(served.getDowntimeNanos()),
                        codec.instantOf(served.getTakeoverMillis()),
                        served.getPartial()),
                DiagnosisScope.Failures.NONE);
    }
}
