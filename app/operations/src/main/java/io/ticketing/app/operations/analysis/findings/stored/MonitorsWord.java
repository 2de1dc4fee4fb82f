package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NamedHold;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The last diagnosis that a monitor has written to the journal, and how much of it holds for this reader. Instances are immutable.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 * @param atNanos when it was written
 */
public record MonitorsWord(DiagnosisEntry entry, ClockMapping clock, long atNanos) {
    /** A monitor that sees everything repeats its diagnosis every 5 s. */
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** An older word is not taken up. A monitor restarts in less time. */
    private static final long TAKEN_UP_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** The writer and the reader each estimate the server's clock, and those of a cluster's nodes differ. */
    private static final long CLOCK_ERROR_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * What a reader knows and wants.
     *
     * @param keys the present keys; at least those that the word {@linkplain #keys names}
     */
    public record Reader(Map<Key, ReportedKey> keys, DeclaredKeys declared, List<Threshold> thresholds) {}

    public static Optional<MonitorsWord> of(Journal journal) {
        return Optional.ofNullable(journal.of(JournalEntry.KindCase.DIAGNOSIS).get(DiagnosisCodec.ID))
                .map(written -> new MonitorsWord(
                        written.getDiagnosis(), journal.clock(), journal.clock().nanosAt(written.getWrittenMillis())));
    }

    /** Returns whether the monitor still watches at this instant. */
    public boolean isFreshAt(long nowNanos) {
        return isWithin(FRESH_NANOS, nowNanos);
    }

    /** Returns whether a reader may still go on from it at this instant. */
    public boolean canBeTakenUpAt(long nowNanos) {
        return isWithin(TAKEN_UP_NANOS, nowNanos);
    }

    private boolean isWithin(long ageNanos, long nowNanos) {
        return nowNanos - atNanos <= ageNanos && atNanos - nowNanos <= CLOCK_ERROR_NANOS;
    }

    /** Returns whether it has all that the monitor found, and the reader has no declarations or thresholds of its own. */
    public boolean speaksFor(DeclaredKeys declared, List<Threshold> thresholds) {
        return entry.getWhole() && !hasOther(declared) && thresholds.stream().allMatch(Threshold::isDefault);
    }

    /** Returns the warnings that ended while the monitor restarted, and so stay open in the journal for minutes. */
    public Stream<Finding> endedAmong(Collection<JournalEntry> warnings) {
        return warnings.stream()
                .filter(open -> open.getWarning().getUntilMillis() == 0
                        && clock.nanosAt(open.getWrittenMillis()) < atNanos
                        && lacks(open.getWarning()))
                .flatMap(open -> new FindingCodec(clock)
                        .decode(open.getWarning(), Map.of()).stream()
                                .map(last -> last.endedAt(
                                        last.lastNanos(clock.nanosAt(open.getWrittenMillis())),
                                        FindingMessage.NO_ACTION)));
    }

    private boolean lacks(FindingEntry warning) {
        return entry.getWhole()
                && entry.getFindingsList().stream()
                        .noneMatch(told -> told.getKind().equals(warning.getKind())
                                && told.getSubject().equals(warning.getSubject()));
    }

    private boolean hasOther(DeclaredKeys declared) {
        String digest = declared.digest();
        return !digest.isEmpty() && !digest.equals(entry.getDeclarations());
    }

    /** Returns the keys whose present state can confirm or contradict a finding. */
    public Set<Key> keys() {
        return entry.getFindingsList().stream().flatMap(MonitorsWord::keysOf).collect(Collectors.toSet());
    }

    private static Stream<Key> keysOf(FindingEntry told) {
        return Stream.concat(
                        told.getKeysList().stream(),
                        Stream.concat(told.getStep().getHoldsList().stream(), told.getStep().getProbableList().stream())
                                .map(NamedHold::getKey))
                .flatMap(bytes -> Plausible.key(bytes).stream());
    }

    /** Returns the subjects of the dead holders that the present keys show to be back. */
    public Stream<String> holdersBack(Reader reader) {
        return entry.getFindingsList().stream()
                .filter(told -> told.getKind().equals(FindingKind.DEAD_HOLDER.id()))
                .flatMap(told -> decode(told, reader).filter(finding -> isHolderBack(told, finding, reader)).stream())
                .map(Finding::subject);
    }

    /** Returns the findings that hold for a reader who reaches the server now. */
    public List<Finding> findings(Reader reader) {
        boolean hasOwnDeclarations = hasOther(reader.declared());
        return entry.getFindingsList().stream()
                .flatMap(told -> decode(told, reader).filter(finding -> !isOutdated(told, finding, reader)).stream())
                .filter(finding -> finding.isActive() && isOfInterest(finding, reader))
                .filter(finding -> !hasOwnDeclarations || !mayBeNormal(finding, reader))
                .toList();
    }

    /** Returns the findings of a kind that needs no keys, as the monitor has told them. */
    public Stream<Finding> told(FindingKind kind) {
        return entry.getFindingsList().stream()
                .filter(told -> told.getKind().equals(kind.id()))
                .flatMap(told -> new FindingCodec(clock).decode(told, Map.of()).stream());
    }

    /** Returns the whole diagnosis, unless this version cannot read a finding, or the keys have changed since. */
    public Optional<Diagnosis> diagnosis(Reader reader) {
        boolean stands = entry.getFindingsList().stream()
                .allMatch(told -> decode(told, reader)
                        .filter(finding -> !isOutdated(told, finding, reader))
                        .isPresent());
        return stands
                ? Optional.of(new Diagnosis(
                        findings(reader), List.of(), 0, new DiagnosisCodec(clock).decode(entry.getExamined())))
                : Optional.empty();
    }

    private Optional<Finding> decode(FindingEntry told, Reader reader) {
        return new FindingCodec(clock).decode(told, reader.keys());
    }

    /** Returns whether the holds that a finding blames have ended, or its release would hit a holder that can work again. */
    private boolean isOutdated(FindingEntry told, Finding finding, Reader reader) {
        if (finding.kind() == FindingKind.DEADLOCK
                && !finding.isPaused()
                && !finding.keys().stream().allMatch(key -> isHeldAsThen(key, reader))) {
            return true;
        }
        if (told.getStep().getHoldsCount() + told.getStep().getProbableCount() > 0) {
            return !(finding.nextStep() instanceof NextStep.Release) || isHolderBack(told, finding, reader);
        }
        return finding.kind() == FindingKind.HANGING_HOLDER
                && !finding.isPaused()
                && finding.keys().stream().limit(1).noneMatch(key -> isHeldAsThen(key, reader));
    }

    /** A grant stays with its closed connection, so a holder that is back shows in its new grants. */
    private static boolean isHolderBack(FindingEntry told, Finding finding, Reader reader) {
        if (finding.kind() != FindingKind.DEAD_HOLDER || !(finding.nextStep() instanceof NextStep.Release release)) {
            return false;
        }
        List<ClientId> dead = Stream.concat(release.keys().stream(), release.probable().stream())
                .flatMap(key -> Stream.ofNullable(key.holder()))
                .map(ClientId::of)
                .toList();
        return keysOf(told)
                .flatMap(key -> holderOf(key, reader).stream())
                .filter(holder -> holder.presence() == ObservedHolder.Presence.CONNECTED)
                .map(ClientId::of)
                .anyMatch(connected -> dead.stream().anyMatch(connected::mayContinue));
    }

    private boolean isHeldAsThen(Key key, Reader reader) {
        return holderOf(key, reader)
                .filter(holder -> holder.grantedNanos() < atNanos)
                .isPresent();
    }

    private static boolean isOfInterest(Finding finding, Reader reader) {
        return finding.kind() == FindingKind.THRESHOLD
                ? reader.thresholds().stream().anyMatch(finding::isOf)
                : finding.kind().holdsForOtherReaders();
    }

    /** Only a hold that is too long by the reader's declaration as well is sure to be trouble for both. */
    private boolean mayBeNormal(Finding finding, Reader reader) {
        return finding.keys().stream().anyMatch(key -> {
            Expectation expected = reader.declared().of(key);
            return !expected.mayBeMutex()
                    || (expected.longestHold().isPresent()
                            && holderOf(key, reader).stream()
                                    .noneMatch(
                                            holder -> atNanos - holder.grantedNanos() > expected.longestHoldNanos()));
        });
    }

    private static Optional<ObservedHolder> holderOf(Key key, Reader reader) {
        return Optional.ofNullable(reader.keys().get(key)).map(ReportedKey::holder);
    }
}
