package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.stored.DiagnosisCodec;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Writes the active findings, which readers show. This class is not thread-safe. */
final class DiagnosisWriter {
    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Somebody may be watching the figures of trouble that goes on. The turns come about once a second. */
    private static final long TROUBLED_RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final Judge judge;
    private JournalEntry last =
            JournalEntry.newBuilder().setId(DiagnosisCodec.ID).build();
    private Set<List<Object>> lastNews = Set.of();
    private long writtenNanos = Long.MIN_VALUE;

    DiagnosisWriter(Judge judge) {
        this.judge = judge;
    }

    void write(Diagnosis diagnosis, DeclaredKeys declared, Round round) {
        Set<List<Object>> news =
                diagnosis.active().stream().map(DiagnosisWriter::newsOf).collect(Collectors.toSet());
        long renewalNanos = diagnosis.needsAttention() ? TROUBLED_RENEWAL_NANOS : RENEWAL_NANOS;
        if (round.isObserving && (!news.equals(lastNews) || writtenNanos <= round.nowNanos - renewalNanos)) {
            new DiagnosisCodec(round.clock).encode(diagnosis, declared).ifPresent(entry -> {
                last = round.write(last.toBuilder()
                        .setDiagnosis(entry.toBuilder().setJudge(judge.getId()).setBuiltIn(judge.getBuiltIn())));
                lastNews = news;
                writtenNanos = round.nowNanos;
            });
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
}
