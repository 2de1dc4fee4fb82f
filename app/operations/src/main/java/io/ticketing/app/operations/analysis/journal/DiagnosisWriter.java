package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingCodec;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes the active findings, from which a new reader starts. This class is not thread-safe. */
final class DiagnosisWriter {
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** This leaves room for the entry's other fields, and for the length before each finding. */
    private static final int MAX_BYTES = JournalRules.MAX_ENTRY_BYTES - 4_096;

    private JournalEntry last = JournalEntry.newBuilder().setId("diagnosis").build();
    private Set<List<Object>> lastNews = Set.of();
    private long writtenNanos = Long.MIN_VALUE;

    void write(Diagnosis diagnosis, Round round) {
        // Each reader has its own thresholds and its own connection.
        List<Finding> findings = diagnosis.active().stream()
                .filter(finding ->
                        finding.kind() != FindingKind.THRESHOLD && finding.kind() != FindingKind.UNREACHABLE)
                .toList();
        Set<List<Object>> news = findings.stream().map(DiagnosisWriter::newsOf).collect(Collectors.toSet());
        if (round.isObserving && (!news.equals(lastNews) || writtenNanos <= round.nowNanos - RENEWAL_NANOS)) {
            last = round.write(last.toBuilder().setDiagnosis(encode(findings, round)));
            lastNews = news;
            writtenNanos = round.nowNanos;
        }
    }

    private static List<Object> newsOf(Finding finding) {
        return List.of(
                finding.kind(),
                finding.subject(),
                finding.severity(),
                finding.isPaused(),
                finding.advice().name(),
                finding.nextStep() instanceof NextStep.Release release
                        ? release.keys().stream()
                                .map(key -> Optional.ofNullable(key.holder()).map(ObservedHolder::fencingToken))
                                .toList()
                        : finding.nextStep().getClass());
    }

    /** Leaves out the least important findings if not all fit. */
    private static DiagnosisEntry.Builder encode(List<Finding> findings, Round round) {
        FindingCodec codec = new FindingCodec(round.clock);
        DiagnosisEntry.Builder entry = DiagnosisEntry.newBuilder();
        int bytes = 0;
        for (Finding finding : findings) {
            FindingEntry next = FindingSize.limited(codec.encode(finding));
            bytes += next.getSerializedSize();
            if (bytes > MAX_BYTES) {
                break;
            }
            entry.addFindings(next);
        }
        return entry;
    }
}
