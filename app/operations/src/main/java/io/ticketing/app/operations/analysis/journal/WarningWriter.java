package io.ticketing.app.operations.analysis.journal;

import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.stored.FindingCodec;
import io.ticketing.app.operations.analysis.findings.stored.SentenceCodec;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Writes an entry for each warning and each critical finding, from its beginning to its end. A monitor that takes over goes on
 * with the entry of the same kind and subject. This class is not thread-safe.
 */
final class WarningWriter {
    private static final int MAX_KEYS = 50;
    private static final int MAX_ENDED = 1_000;

    /** Looking through a month of warnings for those that are left over need not happen each second. */
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The version that this monitor has ended, by id. */
    private final Map<String, JournalEntry> ended = new BoundedMap<>(MAX_ENDED, false);

    private List<Written> active = List.of();
    private long sweptNanos = Long.MIN_VALUE;

    private record Written(JournalEntry entry, Finding finding, long atNanos) {}

    void write(Diagnosis diagnosis, Round round) {
        List<Written> gone = new ArrayList<>(active);
        List<Written> next = new ArrayList<>();
        for (Finding finding : diagnosis.active()) {
            if (finding.severity().isAtLeast(Severity.WARNING)) {
                Optional<Written> known = gone.stream()
                        .filter(each -> continues(finding, each.finding()))
                        .findFirst();
                known.ifPresent(gone::remove);
                next.add(known.filter(each -> isUpToDate(each, finding, round))
                        .orElseGet(() -> write(
                                known.map(Written::entry)
                                        .or(() -> entryFor(finding, next, round))
                                        .or(() -> takeFirstSign(gone, finding, diagnosis))
                                        .orElseGet(() -> newEntry(finding, round)),
                                finding,
                                round)));
            }
        }
        Set<FindingKind> unchecked = diagnosis.scope().failures().checks();
        for (Written last : gone) {
            if (round.isObserving && !unchecked.contains(last.finding().kind())) {
                end(lastVersionOf(last, diagnosis, round), round.nowMillis, round);
            } else {
                next.add(last);
            }
        }
        active = next;
        if (round.isObserving && sweptNanos <= round.nowNanos - SWEEP_NANOS) {
            sweptNanos = round.nowNanos;
            endLeftOver(round);
        }
    }

    /** The subject may change while the number stays. The numbers begin again with each analysis, so the beginning counts too. */
    private static boolean continues(Finding next, Finding last) {
        return next.kind() == last.kind()
                && (next.subject().equals(last.subject())
                        || (next.number() == last.number() && next.firstNanos() == last.firstNanos()));
    }

    /** A finding that another has turned out to explain leaves the diagnosis without an end, and hands on its entry. */
    private static Optional<JournalEntry> takeFirstSign(List<Written> gone, Finding cause, Diagnosis diagnosis) {
        Optional<Written> sign = gone.stream()
                .filter(each -> each.finding().kind().mayBeFirstSign()
                        && diagnosis.scope().failures().checks().isEmpty())
                .filter(each -> cause.keys().stream().limit(1).anyMatch(each.finding()::concerns))
                .filter(each -> diagnosis
                        .activeAndEnded()
                        .noneMatch(other -> continues(other, each.finding())
                                && other.lastNanos(Long.MAX_VALUE)
                                        >= each.finding().sinceNanos()))
                .findFirst();
        sign.ifPresent(gone::remove);
        return sign.map(Written::entry);
    }

    private static boolean isUpToDate(Written known, Finding finding, Round round) {
        return known.finding().severity() == finding.severity()
                && known.finding().isPaused() == finding.isPaused()
                && known.finding().subject().equals(finding.subject())
                && round.nowNanos - known.atNanos() < Round.RENEWAL_NANOS;
    }

    /** Returns the entry that already tells of this finding or of one of its earlier occurrences. */
    private Optional<JournalEntry> entryFor(Finding finding, List<Written> taken, Round round) {
        long firstMillis = round.clock.wallMillisAt(finding.firstNanos());
        return Stream.concat(round.stored(JournalEntry.KindCase.WARNING), ended.values().stream())
                .filter(entry ->
                        entry.getWarning().getKind().equals(finding.kind().id())
                                && entry.getWarning().getSubject().equals(finding.subject()))
                .filter(entry -> isOpen(entry)
                        ? !round.isAbandoned(entry) || entry.getWrittenMillis() >= firstMillis
                        : entry.getWarning().getUntilMillis() > firstMillis)
                .filter(entry ->
                        taken.stream().noneMatch(other -> other.entry().getId().equals(entry.getId())))
                .max(Comparator.comparingLong(JournalRules::versionOf));
    }

    private static JournalEntry newEntry(Finding finding, Round round) {
        return JournalEntry.newBuilder()
                .setId(round.newId(finding.kind().id(), finding.subject(), Long.toString(finding.number())))
                .build();
    }

    private static Written write(JournalEntry known, Finding finding, Round round) {
        JournalEntry entry = round.write(updated(known, finding, round));
        return new Written(entry, finding.withoutLocks(MAX_KEYS), round.nowNanos);
    }

    private static JournalEntry.Builder updated(JournalEntry known, Finding finding, Round round) {
        return known.toBuilder().setWarning(new FindingCodec(round.clock).encode(finding.withoutLocks(MAX_KEYS)));
    }

    private static JournalEntry lastVersionOf(Written last, Diagnosis diagnosis, Round round) {
        return diagnosis.ended().stream()
                .filter(finding -> continues(finding, last.finding())
                        && finding.untilNanos().orElseThrow() >= last.finding().sinceNanos())
                .findFirst()
                .map(finding -> updated(last.entry(), finding, round).build())
                .orElse(last.entry());
    }

    private void endLeftOver(Round round) {
        round.stored(JournalEntry.KindCase.WARNING)
                .filter(entry -> isOpen(entry) && round.isLeftOver(entry))
                .filter(entry ->
                        active.stream().noneMatch(other -> other.entry().getId().equals(entry.getId())))
                .forEach(entry -> end(entry, entry.getWrittenMillis(), round));
    }

    private boolean isOpen(JournalEntry entry) {
        return entry.getWarning().getUntilMillis() == 0 && JournalRules.replaces(entry, ended.get(entry.getId()));
    }

    private void end(JournalEntry last, long atMillis, Round round) {
        JournalEntry.Builder next = last.toBuilder();
        FindingEntry.Builder warning = next.getWarningBuilder();
        if (warning.getUntilMillis() == 0) {
            warning.setUntilMillis(warning.getPausedMillis() == 0 ? atMillis : warning.getPausedMillis())
                    .setPausedMillis(0)
                    .setAdvice(new SentenceCodec(round.clock).encode(FindingMessage.NO_ACTION));
        }
        ended.put(last.getId(), round.write(next));
    }
}
