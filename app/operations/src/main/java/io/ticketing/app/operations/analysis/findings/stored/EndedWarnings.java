package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Completes the ended findings of a diagnosis from the journal, because the history of a busy server reaches back only minutes. */
public final class EndedWarnings {
    private static final long LISTED_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Two programs date the same trouble a little differently. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(15);

    private EndedWarnings() {}

    /** Adds the journal's warnings that ended in the hour before this instant. Of two that tell of the same, the longer stays. */
    public static Diagnosis add(Diagnosis diagnosis, Journal journal, long nowNanos) {
        List<Finding> ended = new ArrayList<>(diagnosis.ended());
        told(journal, nowNanos)
                .filter(told -> diagnosis.active().stream().noneMatch(active -> overlap(active, told)))
                .forEachOrdered(told -> {
                    if (ended.stream()
                            .noneMatch(known -> overlap(known, told)
                                    && known.severity() == told.severity()
                                    && known.firstNanos() <= told.firstNanos() + SLACK_NANOS)) {
                        ended.removeIf(known -> overlap(known, told));
                        ended.add(told);
                    }
                });
        ended.sort(Comparator.comparingLong(EndedWarnings::untilNanos).reversed());
        return new Diagnosis(
                diagnosis.active(),
                ended.stream().limit(Diagnosis.MAX_ENDED).toList(),
                diagnosis.leftOut(),
                diagnosis.scope());
    }

    /** A lost leader that the monitor has seen come back is history for every reader. */
    private static Stream<Finding> told(Journal journal, long nowNanos) {
        FindingCodec codec = new FindingCodec(journal.clock());
        Optional<MonitorsWord> word = MonitorsWord.of(journal);
        return journal.of(JournalEntry.KindCase.WARNING).values().stream()
                .flatMap(entry -> codec.decode(entry.getWarning(), Map.of()).stream()
                        .map(finding ->
                                endedIfLeftOpen(finding, journal.clock().nanosAt(entry.getWrittenMillis()), word)))
                .filter(finding -> finding.kind().holdsForOtherReaders() || finding.kind() == FindingKind.NO_LEADER)
                .filter(finding -> !finding.isActive() && nowNanos - untilNanos(finding) <= LISTED_NANOS)
                .sorted(Comparator.comparingLong(EndedWarnings::untilNanos).reversed())
                .limit(Diagnosis.MAX_ENDED);
    }

    /** A warning that ended while its monitor restarted stays open in the journal for minutes. */
    private static Finding endedIfLeftOpen(Finding finding, long writtenNanos, Optional<MonitorsWord> word) {
        return finding.isActive()
                        && word.filter(last -> last.atNanos() > writtenNanos && last.lacks(finding))
                                .isPresent()
                ? finding.endedAt(finding.pausedNanos().orElse(writtenNanos), FindingMessage.of("ended.advice"))
                : finding;
    }

    /** A more severe period is a finding of its own. But a reader that lacks the usual holds takes a hang for a notice. */
    private static boolean overlap(Finding known, Finding told) {
        return known.isSameTroubleAs(told)
                && (known.severity() == told.severity() || (known.severity() == Severity.NOTICE && !known.isActive()))
                && known.firstNanos() <= untilNanos(told)
                && told.firstNanos() <= untilNanos(known);
    }

    private static long untilNanos(Finding finding) {
        return finding.untilNanos().orElse(Long.MAX_VALUE);
    }
}
