package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A builder that describes one problem as a check sees it at one instant. {@link EpisodeTracker} combines successive
 * symptoms with the same kind and identity into one {@link Finding}, which has a start and an end.
 */
final class Symptom {
    private static final int MAX_CLIENTS = 20;

    private static final double NANOS_PER_MILLI = 1e6;

    private final FindingKind kind;
    private final Object identity;
    private final Severity severity;
    private final long sinceNanos;
    private final List<FindingMessage> summary = new ArrayList<>();
    private final SequencedMap<String, Number> evidence = new LinkedHashMap<>();
    private final SequencedSet<Key> keys = new LinkedHashSet<>();
    private String subject = "";
    private List<ClientSnapshot> clients = List.of();
    private Optional<KeyPattern> pattern = Optional.empty();
    private List<KeyPattern> patterns = List.of();
    private Impact impact = Impact.NONE;
    private double intensity;
    private long lostNanos;
    private @Nullable FindingMessage advice;
    private NextStep nextStep = new NextStep.ShowKeys();
    private Supplier<Optional<EvidenceChart>> chart = Optional::empty;

    /**
     * Creates a description of a problem.
     *
     * @param identity distinguishes problems of the same kind; it must be equal each time a check reports the same
     *     problem
     */
    Symptom(FindingKind kind, Object identity, Severity severity, long sinceNanos) {
        this.kind = kind;
        this.identity = identity;
        this.severity = severity;
        this.sinceNanos = sinceNanos;
    }

    /** Sets what the problem is about: a key, a key pattern or the name of a node. */
    Symptom withSubject(Object named) {
        subject = switch (named) {
            case Key key -> key.text();
            case KeyPattern all -> all.text();
            default -> named.toString();
        };
        return this;
    }

    Symptom keys(Collection<Key> concerned) {
        concerned.stream().limit(KeysByClient.MAX_LISTED - keys.size()).forEachOrdered(keys::add);
        return this;
    }

    Symptom allKeysOf(KeyPattern all) {
        pattern = Optional.of(all);
        return aboutPatterns(List.of(all));
    }

    /** Names the patterns whose harm this explains. */
    Symptom aboutPatterns(List<KeyPattern> all) {
        patterns = all;
        return this;
    }

    Symptom withImpact(Impact cost) {
        impact = cost;
        return this;
    }

    /** Sets how bad this moment is. A finding that has ended is told at its last moment with the highest intensity. */
    Symptom withIntensity(double value) {
        intensity = value;
        return this;
    }

    Symptom clients(Collection<Client> concerned) {
        clients = concerned.stream()
                .map(Client::current)
                .distinct()
                .limit(MAX_CLIENTS)
                .map(Client::snapshot)
                .toList();
        return this;
    }

    Symptom withLostTime(long nanos) {
        lostNanos = nanos;
        return this;
    }

    Symptom addSentence(String name, Object... parts) {
        summary.add(FindingMessage.of(name, parts));
        return this;
    }

    Symptom withAdvice(NextStep step, String name, Object... parts) {
        nextStep = step;
        advice = FindingMessage.of(name, parts);
        return this;
    }

    Symptom count(String name, long value) {
        evidence.put(name, value);
        return this;
    }

    Symptom rate(String name, double value) {
        evidence.put(name, Math.round(value * 100) / 100.0);
        return this;
    }

    Symptom seconds(String name, long nanos) {
        evidence.put(name, seconds(nanos));
        return this;
    }

    static double seconds(long nanos) {
        return Math.round(nanos / NANOS_PER_MILLI) / 1_000.0;
    }

    /**
     * Sets the chart that illustrates the problem. The chart is built only when the diagnosis is read, which happens
     * rarely while a recording is replayed.
     */
    Symptom chart(Supplier<EvidenceChart> lazily) {
        chart = () -> Optional.of(lazily.get());
        return this;
    }

    FindingKind kind() {
        return kind;
    }

    Object identity() {
        return identity;
    }

    Severity severity() {
        return severity;
    }

    long sinceNanos() {
        return sinceNanos;
    }

    SequencedSet<Key> keys() {
        return keys;
    }

    boolean isWarning() {
        return severity.isAtLeast(Severity.WARNING);
    }

    String subject() {
        return subject;
    }

    Impact impact() {
        return impact;
    }

    double intensity() {
        return intensity;
    }

    boolean concerns(Key key) {
        return keys.contains(key) || patterns.stream().anyMatch(all -> all.matches(key));
    }

    Optional<EvidenceChart> buildChart() {
        return chart.get();
    }

    /** Describes this moment, without its impact and its chart. */
    Finding describe() {
        return new Finding(
                0,
                kind,
                severity,
                subject,
                clients,
                Collections.unmodifiableSequencedSet(keys),
                pattern,
                sinceNanos,
                OptionalLong.empty(),
                lostNanos,
                List.copyOf(summary),
                Objects.requireNonNull(advice),
                nextStep,
                Collections.unmodifiableSequencedMap(evidence),
                Optional.empty());
    }
}
