package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.Evidence;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.NamedHold;
import io.ticketing.observer.proto.SuggestedStep;
import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Converts findings to the form of the journal and back. This class is thread-safe.
 *
 * @param clock converts between the server's wall clock and the local monotonic clock
 */
public record FindingCodec(ClockMapping clock) {
    /** An entry has a limited size, and a reader finds further keys in its own data. */
    private static final int MAX_KEYS = 200;

    private static final int MAX_BYTES = JournalRules.MAX_ENTRY_BYTES / 4;

    /** Version 0.6 stored these sentences. Their figures are in the evidence too, from which they are made when shown. */
    private static final Pattern STORED_COST = Pattern.compile("impact\\.(waited|both|failed|tries)(\\.past)?");

    /** Shortens the lists of a finding with many long keys until it fits. The first of each list stays. */
    public FindingEntry encode(Finding finding) {
        FindingEntry entry = encode(finding, MAX_KEYS);
        for (int most = 128; most > 0 && entry.getSerializedSize() > MAX_BYTES; most /= 2) {
            entry = encode(finding, most);
        }
        return entry;
    }

    private FindingEntry encode(Finding finding, int most) {
        SentenceCodec sentences = new SentenceCodec(clock);
        FindingEntry.Builder entry = FindingEntry.newBuilder()
                .setKind(finding.kind().id())
                .setSeverity(finding.severity().id())
                .setSubject(finding.subject())
                .setPattern(finding.pattern().map(KeyPattern::text).orElse(""))
                .setSinceMillis(clock.wallMillisAt(finding.sinceNanos()))
                .setLostNanos(finding.lostNanos())
                .setAdvice(sentences.encode(finding.advice()))
                .setStep(encode(finding.nextStep(), most));
        finding.pausedNanos().ifPresent(nanos -> entry.setPausedMillis(clock.wallMillisAt(nanos)));
        finding.untilNanos().ifPresent(nanos -> entry.setUntilMillis(clock.wallMillisAt(nanos)));
        finding.clients().forEach(client -> entry.addClients(SentenceCodec.encode(client)));
        finding.keys().stream().limit(most).forEach(key -> entry.addKeys(SentenceCodec.encode(key)));
        finding.earlier().stream().limit(most).forEach(occurrence -> entry.addEarlier(sentences.encode(occurrence)));
        finding.summary().forEach(sentence -> entry.addSummary(sentences.encode(sentence)));
        finding.chart().map(new ChartCodec(clock)::encode).ifPresent(entry::setChart);
        finding.evidence().forEach((name, value) -> entry.addEvidence(encode(name, value)));
        return entry.build();
    }

    private static Evidence.Builder encode(String name, Number value) {
        Evidence.Builder evidence = Evidence.newBuilder().setName(name);
        return value instanceof Long || value instanceof Integer
                ? evidence.setCount(value.longValue())
                : evidence.setFigure(value.doubleValue());
    }

    private static SuggestedStep.Builder encode(NextStep next, int most) {
        SuggestedStep.Builder step = SuggestedStep.newBuilder();
        return switch (next) {
            case NextStep.Release release ->
                step.setKind("release")
                        .addAllHolds(holdsOf(release.keys(), most))
                        .addAllProbable(holdsOf(release.probable(), most))
                        .setWholeClient(release.isWholeClient());
            case NextStep.ShowKeys _ -> step.setKind("keys");
            case NextStep.ShowTimeline(Key key) -> step.setKind("timeline").setTarget(key.text());
            case NextStep.ShowPattern(KeyPattern pattern) ->
                step.setKind("pattern").setTarget(pattern.text());
            case NextStep.ShowNodes _ -> step.setKind("nodes");
            case NextStep.ShowEvents _ -> step.setKind("events");
            case NextStep.CheckConnection _ -> step.setKind("connection");
        };
    }

    /** Returns whether the entry of a finding names every hold of its release. */
    static boolean keepsAllHoldsOf(Finding finding, FindingEntry entry) {
        return !(finding.nextStep() instanceof NextStep.Release release)
                || (entry.getStep().getHoldsCount() == release.keys().size()
                        && entry.getStep().getProbableCount()
                                == release.probable().size());
    }

    private static List<NamedHold> holdsOf(List<ReportedKey> keys, int most) {
        return keys.stream()
                .limit(most)
                .map(key -> NamedHold.newBuilder()
                        .setKey(SentenceCodec.encode(key.key()))
                        .setFencingToken(Objects.requireNonNull(key.holder()).fencingToken())
                        .build())
                .toList();
    }

    /**
     * Returns the finding of an entry, or empty if this version does not know its kind or its severity. Its number is below
     * that of any finding of an analysis. Outside a diagnosis, it follows from the kind, the subject and the beginning.
     *
     * @param live the present keys. A release is offered only for those that still have the entry's holds
     */
    public Optional<Finding> decode(FindingEntry entry, Map<Key, ReportedKey> live) {
        Optional<Severity> severity = Arrays.stream(Severity.values())
                .filter(each -> each.id().equals(entry.getSeverity()))
                .findFirst();
        return Arrays.stream(FindingKind.values())
                .filter(kind -> kind.id().equals(entry.getKind()))
                .findFirst()
                .flatMap(kind -> severity.map(level -> decode(entry, kind, level, live)));
    }

    private Finding decode(FindingEntry entry, FindingKind kind, Severity severity, Map<Key, ReportedKey> live) {
        SentenceCodec sentences = new SentenceCodec(clock);
        List<Key> keys = SentenceCodec.decodeKeys(entry.getKeysList());
        Optional<NextStep> step =
                decode(entry.getStep(), live).filter(next -> !(next instanceof NextStep.Release && keys.isEmpty()));
        SequencedMap<String, Number> evidence = new LinkedHashMap<>();
        for (Evidence each : entry.getEvidenceList()) {
            Number value = each.hasCount() ? (Number) each.getCount() : (Number) each.getFigure();
            double limit = each.getName().endsWith("Seconds") ? SentenceCodec.MAX_NANOS / 1e9 : Double.MAX_VALUE;
            if (Math.abs(value.doubleValue()) <= limit) {
                evidence.put(each.getName(), value);
            }
        }
        List<FindingMessage> summary = entry.getSummaryList().stream()
                .filter(sentence -> !STORED_COST.matcher(sentence.getCode()).matches())
                .map(sentences::decode)
                .toList();
        return new Finding(
                Finding.JOURNAL_NUMBER
                        + (entry.getNumber() != 0
                                ? entry.getNumber()
                                : Objects.hash(entry.getKind(), entry.getSubject(), entry.getSinceMillis())),
                kind,
                severity,
                entry.getSubject(),
                entry.getClientsList().stream().map(SentenceCodec::decode).toList(),
                Collections.unmodifiableSequencedSet(new LinkedHashSet<>(keys)),
                Optional.of(entry.getPattern()).filter(text -> !text.isEmpty()).map(KeyPattern::new),
                clock.nanosAt(entry.getSinceMillis()),
                instantOf(entry.getPausedMillis()),
                instantOf(entry.getUntilMillis()),
                entry.getEarlierList().stream().map(sentences::decode).toList(),
                costIn(evidence),
                SentenceCodec.bounded(entry.getLostNanos()),
                summary.isEmpty() ? List.of(FindingMessage.of("verbatim", entry.getSubject())) : summary,
                step.isPresent() ? sentences.decode(entry.getAdvice()) : FindingMessage.of("advice.outdated"),
                step.orElseGet(
                        () -> keys.isEmpty() ? new NextStep.ShowEvents() : new NextStep.ShowTimeline(keys.getFirst())),
                Collections.unmodifiableSequencedMap(evidence),
                new ChartCodec(clock).decode(entry.getChart()));
    }

    private static Cost costIn(Map<String, Number> evidence) {
        return new Cost(
                Plausible.count(evidence.getOrDefault(Finding.FAILED, 0).longValue()),
                Plausible.count(evidence.getOrDefault(Finding.REFUSED_TRIES, 0).longValue()),
                Math.round(Math.max(0, evidence.getOrDefault(Finding.WAITED, 0).doubleValue()) * 1e9),
                0);
    }

    /** Returns the instant of a stored time, of which 0 means none. */
    public OptionalLong instantOf(long millis) {
        return millis == 0 ? OptionalLong.empty() : OptionalLong.of(clock.nanosAt(millis));
    }

    private static Optional<NextStep> decode(SuggestedStep step, Map<Key, ReportedKey> live) {
        return switch (step.getKind()) {
            case "release" -> {
                List<ReportedKey> held = stillHeld(step.getHoldsList(), live);
                List<ReportedKey> probable = stillHeld(step.getProbableList(), live);
                // The advice is about the sure holds, or about the probable ones if there never was a sure one.
                yield (step.getHoldsCount() > 0 ? held : probable).isEmpty()
                        ? Optional.empty()
                        : Optional.of(new NextStep.Release(held, probable, step.getWholeClient()));
            }
            case "keys" -> Optional.of(new NextStep.ShowKeys());
            case "timeline" -> Plausible.key(step.getTargetBytes()).map(NextStep.ShowTimeline::new);
            case "pattern" -> Optional.of(new NextStep.ShowPattern(new KeyPattern(step.getTarget())));
            case "nodes" -> Optional.of(new NextStep.ShowNodes());
            case "events" -> Optional.of(new NextStep.ShowEvents());
            case "connection" -> Optional.of(new NextStep.CheckConnection());
            default -> Optional.empty();
        };
    }

    private static List<ReportedKey> stillHeld(List<NamedHold> holds, Map<Key, ReportedKey> live) {
        return holds.stream()
                .flatMap(hold -> Plausible.key(hold.getKey()).map(live::get).filter(key -> hasHold(key, hold)).stream())
                .toList();
    }

    private static boolean hasHold(ReportedKey key, NamedHold hold) {
        ObservedHolder holder = key.holder();
        return holder != null && holder.fencingToken() == hold.getFencingToken();
    }
}
