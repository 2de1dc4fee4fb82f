package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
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
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamedHold;
import io.ticketing.protocol.Key;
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
public record StoredDiagnosis(DiagnosisEntry entry, ClockMapping clock, long atNanos) {

    /** A monitor restarts in less time. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(60);

    /** The writer and the reader each estimate the server's clock, and those of a cluster's nodes differ. */
    private static final long CLOCK_ERROR_NANOS = TimeUnit.SECONDS.toNanos(3);

    /**
     * What a reader knows and wants.
     *
     * @param keys the present keys; at least those that the diagnosis {@linkplain #keys names}
     */
    public record Reader(Map<Key, ReportedKey> keys, DeclaredKeys declared, List<Threshold> thresholds) {}

    public static Optional<StoredDiagnosis> of(Journal journal) {
        return Optional.ofNullable(journal.of(JournalEntry.KindCase.DIAGNOSIS).get(DiagnosisCodec.ID))
                .map(written -> new StoredDiagnosis(
                        written.getDiagnosis(),
                        journal.clockOf(written),
                        journal.clockOf(written).nanosAt(written.getWrittenMillis())));
    }

    /** Returns the diagnosis of the monitor that has the right to write, if that keeps it up to date. */
    public static Optional<StoredDiagnosis> ofJudge(Journal journal) {
        return journal.judge()
                .filter(Judge::getDiagnosing)
                .flatMap(judge ->
                        of(journal).filter(stored -> stored.entry().getJudge().equals(judge.getId())));
    }

    /** Returns whether a monitor that starts at this instant may go on from it. */
    public boolean isRecentAt(long nowNanos) {
        return nowNanos - atNanos <= RECENT_NANOS && atNanos - nowNanos <= CLOCK_ERROR_NANOS;
    }

    /** Returns whether it has all that the monitor found, and the reader's declarations would not change the result. */
    public boolean speaksFor(Reader reader) {
        return entry.getWhole()
                && (!hasOther(reader.declared())
                        || (!reader.declared().mayRevealTrouble()
                                && entry.getFindingsList().stream()
                                        .flatMap(stored -> decode(stored, reader).stream())
                                        .noneMatch(finding -> mayBeNormal(finding, reader))));
    }

    /** Returns whether a reader has declarations that the monitor lacks. */
    public boolean hasOther(DeclaredKeys declared) {
        String digest = declared.digest();
        return !digest.isEmpty() && !digest.equals(entry.getDeclarations());
    }

    /** Returns the keys whose present state can confirm or contradict a finding. */
    public Set<Key> keys() {
        return entry.getFindingsList().stream().flatMap(StoredDiagnosis::keysOf).collect(Collectors.toSet());
    }

    private static Stream<Key> keysOf(FindingEntry stored) {
        return Stream.concat(
                        stored.getKeysList().stream(),
                        Stream.concat(
                                        stored.getStep().getHoldsList().stream(),
                                        stored.getStep().getProbableList().stream())
                                .map(NamedHold::getKey))
                .flatMap(bytes -> Plausible.key(bytes).stream());
    }

    /** Returns the subjects of the dead holders that the present keys show to be back. */
    public Stream<String> holdersBack(Reader reader) {
        return entry.getFindingsList().stream()
                .filter(stored -> stored.getKind().equals(FindingKind.DEAD_HOLDER.id()))
                .flatMap(stored ->
                        decode(stored, reader).filter(finding -> isHolderBack(stored, finding, reader)).stream())
                .map(Finding::subject);
    }

    /** Returns the findings that hold for a reader who reaches the server now. */
    public List<Finding> findings(Reader reader) {
        boolean hasOwnDeclarations = hasOther(reader.declared());
        return entry.getFindingsList().stream()
                .flatMap(stored ->
                        decode(stored, reader).filter(finding -> !isOutdated(stored, finding, reader)).stream())
                .filter(finding -> finding.isActive() && isOfInterest(finding, reader))
                .filter(finding -> !hasOwnDeclarations || !mayBeNormal(finding, reader))
                .toList();
    }

    /** Returns the findings of a kind that needs no keys, as the monitor has written them. */
    public Stream<Finding> ofKind(FindingKind kind) {
        return entry.getFindingsList().stream()
                .filter(stored -> stored.getKind().equals(kind.id()))
                .flatMap(stored -> new FindingCodec(clock).decode(stored, Map.of()).stream());
    }

    /** Returns whether this version can read every finding, and the keys have not changed since. */
    public boolean agreesWith(Reader reader) {
        return entry.getFindingsList().stream()
                .allMatch(stored -> decode(stored, reader)
                        .filter(finding -> !isOutdated(stored, finding, reader))
                        .isPresent());
    }

    /** Returns the notices that have ended in the last hour. */
    public Stream<Finding> endedNotices() {
        return entry.getEndedNoticesList().stream()
                .flatMap(stored -> new FindingCodec(clock).decode(stored, Map.of()).stream())
                .filter(finding -> !finding.isActive());
    }

    /** Returns what the monitor has examined. */
    public DiagnosisScope scope() {
        return new DiagnosisCodec(clock).decode(entry.getExamined());
    }

    private Optional<Finding> decode(FindingEntry stored, Reader reader) {
        return new FindingCodec(clock).decode(stored, reader.keys());
    }

    /** Returns whether the holds that a finding blames have ended, or its release would hit a holder that can work again. */
    private boolean isOutdated(FindingEntry stored, Finding finding, Reader reader) {
        // Deadlocks that end by time-outs and come back have no standing cycle.
        if (finding.kind() == FindingKind.DEADLOCK
                && !finding.evidence().containsKey("deadlocks")
                && !finding.isPaused()
                && !blamedKeys(finding).allMatch(key -> isHeldAsThen(key, reader))) {
            return true;
        }
        if (stored.getStep().getHoldsCount() + stored.getStep().getProbableCount() > 0) {
            return !(finding.nextStep() instanceof NextStep.Release) || isHolderBack(stored, finding, reader);
        }
        return finding.kind() == FindingKind.HANGING_HOLDER
                && !finding.isPaused()
                && blamedKeys(finding).noneMatch(key -> isHeldAsThen(key, reader));
    }

    /** A finding lists these first. The keys behind them change hands whenever a blocked client gives up. */
    private static Stream<Key> blamedKeys(Finding finding) {
        Number blamed = finding.evidence().getOrDefault("keys", finding.keys().size());
        return finding.keys().stream().limit(Math.max(1, blamed.longValue()));
    }

    /** A grant stays with its closed connection, so a holder that is back shows in its new grants. */
    private static boolean isHolderBack(FindingEntry stored, Finding finding, Reader reader) {
        if (finding.kind() != FindingKind.DEAD_HOLDER || !(finding.nextStep() instanceof NextStep.Release release)) {
            return false;
        }
        List<ClientId> dead = Stream.concat(release.keys().stream(), release.probable().stream())
                .flatMap(key -> Stream.ofNullable(key.holder()))
                .map(ClientId::of)
                .toList();
        return keysOf(stored)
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
