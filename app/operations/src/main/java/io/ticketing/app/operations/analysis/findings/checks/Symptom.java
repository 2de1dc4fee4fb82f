package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A builder that describes one problem as a check sees it at one instant. The engine combines successive
 * symptoms with the same kind and identity into one {@link Finding}, which has a start and an end.
 */
public final class Symptom {
    public static final String HELD = "heldSeconds";

    private final FindingKind kind;
    private final Object identity;
    private final Severity severity;

    private final List<FindingMessage> summary = new ArrayList<>();
    private final SequencedMap<String, Number> evidence = new LinkedHashMap<>();
    private final SequencedSet<Key> keys = new LinkedHashSet<>();
    private long sinceNanos;
    private String subject = "";
    private List<ClientSnapshot> clients = List.of();
    private Optional<KeyPattern> pattern = Optional.empty();
    private List<KeyPattern> patterns = List.of();
    private Blocked blocked = Blocked.NOBODY;
    private Cost cost = Cost.NONE;
    private Optional<ChargedHold> aged = Optional.empty();
    private Map<ChargedHold, Cost> holds = Map.of();
    private List<Ledger> ledgers = List.of();
    private Map<ChargedHold, Cost> foreignHolds = Map.of();
    private Map<String, List<HoldRecord>> sampleByHost = Map.of();
    private long firstNanos = Long.MAX_VALUE;
    private long lastNanos = Long.MAX_VALUE;
    private boolean isAsked = true;
    private double intensity;
    private long lostNanos;
    private @Nullable FindingMessage advice;
    private NextStep nextStep;
    private Supplier<Optional<EvidenceChart>> chart = Optional::empty;

    /**
     * Creates a description of a problem.
     *
     * @param identity distinguishes problems of the same kind; it must be equal each time a check reports the same
     *     problem
     */
    public Symptom(FindingKind kind, Object identity, Severity severity, long sinceNanos) {
        this.kind = kind;
        this.identity = identity;
        this.severity = severity;
        this.sinceNanos = sinceNanos;
        this.nextStep = kind.isAboutNodes() ? new NextStep.ShowNodes() : new NextStep.ShowKeys();
    }

    /** Sets what the problem is about: a key, a key pattern, a host, nodes, or the setting of a limit. */
    public Symptom withSubject(Object named) {
        subject = switch (named) {
            case Key key -> key.text();
            case KeyPattern all -> all.text();
            default -> named.toString();
        };
        return this;
    }

    public Symptom keys(Collection<Key> concerned) {
        concerned.stream().limit(KeysByClient.MAX_LISTED - keys.size()).forEachOrdered(keys::add);
        return this;
    }

    public Symptom allKeysOf(KeyPattern all) {
        pattern = Optional.of(all);
        patterns = List.of(all);
        return this;
    }

    /** Sets the key or the pattern that the problem is about. */
    public Symptom about(Cut cut) {
        withSubject(cut.subject());
        return cut instanceof KeyAccount own
                ? keys(List.of(own.key()))
                : allKeysOf(cut.patternAccount().pattern());
    }

    /** Names the keys and patterns whose harm this explains. */
    Symptom explaining(Collection<Cut> cuts) {
        patterns = cuts.stream()
                .filter(PatternAccount.class::isInstance)
                .map(cut -> cut.patternAccount().pattern())
                .toList();
        return keys(cuts.stream()
                .flatMap(cut -> cut.subject() instanceof Key key ? Stream.of(key) : Stream.empty())
                .toList());
    }

    /** Sets who is blocked at this moment, and the holds that are to blame, each with what it has cost so far. */
    Symptom blaming(Blocked moment, Map<ChargedHold, Cost> ofHolds) {
        blocked = moment;
        cost = ofHolds.values().stream().reduce(Cost.NONE, Cost::plus);
        holds = ofHolds;
        return this;
    }

    /** Sets the ledgers whose harm this explains, and takes what they have booked since the problem began. */
    public Symptom costing(List<Ledger> harmed, long nowNanos) {
        cost = harmed.stream()
                .map(ledger -> Cost.of(ledger.since(sinceNanos, nowNanos)))
                .reduce(Cost.NONE, Cost::plus);
        ledgers = harmed;
        return this;
    }

    /** Sets the holds from which the problem was read. It was last seen in them, although its check may find it for longer. */
    Symptom seenIn(Stream<HoldRecord> holds) {
        sampleByHost = holds.collect(Collectors.groupingBy(hold -> hold.client().host()));
        LongSummaryStatistics ends = sampleByHost.values().stream()
                .flatMap(List::stream)
                .mapToLong(HoldRecord::untilNanos)
                .summaryStatistics();
        firstNanos = ends.getMin();
        lastNanos = sampleByHost.isEmpty() ? lastNanos : ends.getMax();
        return this;
    }

    /** Lets harm that is read from ledgers begin with the first that they show from this instant on, and cost only that. */
    public void notBefore(long nanos, long nowNanos) {
        sinceNanos = ledgers.stream()
                .mapToLong(ledger -> ledger.firstHurtNanos(nanos))
                .filter(first -> first <= nowNanos)
                .min()
                .orElse(nanos);
        costing(ledgers, nowNanos);
    }

    /** Leaves out what another trouble has cost in the same ledgers. */
    public void without(Cost foreign) {
        cost = cost.beyond(foreign);
    }

    /**
     * Leaves out the holds that another finding blames, although they belong to a key or pattern whose harm this one
     * explains. Otherwise both would count their cost, and could give opposite advice for one key.
     */
    void leaveOut(Map<ChargedHold, Cost> blamedElsewhere, Function<Collection<Key>, List<?>> naming) {
        foreignHolds = blamedElsewhere.entrySet().stream()
                .filter(hold -> ledgers.contains(hold.getKey().pattern().ledger()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        if (!foreignHolds.isEmpty()) {
            List<Key> foreign = foreignHolds.keySet().stream()
                    .map(ChargedHold::key)
                    .sorted(Comparator.comparing(Key::text))
                    .toList();
            foreign.forEach(keys::remove);
            without(foreignHolds.values().stream().reduce(Cost.NONE, Cost::plus));
            addSentence("apart", naming.apply(foreign));
        }
    }

    /** Sets whether the keys are still asked for. If not, the problem is only known from earlier requests. */
    public Symptom asked(boolean isAskedNow) {
        isAsked = isAskedNow;
        return this;
    }

    /** Sets how bad this moment is. A finding that has ended is told at its last moment with the highest intensity. */
    public Symptom withIntensity(double value) {
        intensity = value;
        return this;
    }

    public Symptom clients(Collection<Client> concerned) {
        clients = concerned.stream()
                .map(Client::current)
                .distinct()
                .limit(Finding.MAX_CLIENTS)
                .map(Client::snapshot)
                .toList();
        return this;
    }

    public Symptom withLostTime(long nanos) {
        lostNanos = nanos;
        return this;
    }

    public Symptom addSentence(String name, Object... parts) {
        return addSentence(FindingMessage.of(name, parts));
    }

    public Symptom addSentence(FindingMessage sentence) {
        summary.add(sentence);
        return this;
    }

    public Symptom withAdvice(NextStep step, String name, Object... parts) {
        nextStep = step;
        return withAdvice(name, parts);
    }

    /** Sets the advice and keeps the next step. Until another is set, that shows the nodes or the keys, depending on the kind. */
    public Symptom withAdvice(String name, Object... parts) {
        advice = FindingMessage.of(name, parts);
        return this;
    }

    /** Replaces the advice if a person took all these locks by hand, because that person can be asked. */
    public Symptom notingHands(List<ObservedHolder> holders, long nowNanos) {
        long byHand = holders.stream()
                .filter(holder -> HandOwners.isByHand(holder.owner()))
                .count();
        if (byHand == 0) {
            return this;
        }
        if (byHand < holders.size()) {
            return addSentence("hand.some", byHand);
        }
        long leaseLeftNanos =
                holders.stream().mapToLong(ObservedHolder::leaseEndsNanos).max().orElseThrow() - nowNanos;
        return count("byHand", byHand)
                .addSentence(Variant.BY_HAND.sentence(), byHand)
                .withAdvice(new NextStep.ShowKeys(), "hand.advice", FindingMessage.span(leaseLeftNanos));
    }

    /** Tells the age of a hold. Once the finding has ended, it tells the hold's whole length instead. */
    Symptom held(BlockedGrant grant) {
        aged = Optional.of(grant.hold());
        return seconds(HELD, grant.heldNanos());
    }

    public Symptom count(String name, long value) {
        evidence.put(name, value);
        return this;
    }

    public Symptom rate(String name, double value) {
        evidence.put(name, Math.round(value * 100) / 100.0);
        return this;
    }

    public Symptom seconds(String name, long nanos) {
        evidence.put(name, seconds(nanos));
        return this;
    }

    /** Rounds to milliseconds, or below a second to microseconds, because many holds take less than a millisecond. */
    public static double seconds(long nanos) {
        double stepsPerSecond = nanos < Check.SECOND ? 1e6 : 1e3;
        return Math.round(nanos * stepsPerSecond / Check.SECOND) / stepsPerSecond;
    }

    /**
     * Sets the chart that illustrates the problem. The chart is built only when the diagnosis is read, which happens
     * rarely while a recording is replayed.
     */
    public Symptom chart(Supplier<EvidenceChart> lazily) {
        chart = () -> Optional.of(lazily.get());
        return this;
    }

    public FindingKind kind() {
        return kind;
    }

    public Object identity() {
        return identity;
    }

    public Severity severity() {
        return severity;
    }

    public long sinceNanos() {
        return sinceNanos;
    }

    public SequencedSet<Key> keys() {
        return keys;
    }

    public boolean isAsked() {
        return isAsked;
    }

    public boolean isWarning() {
        return severity.isAtLeast(Severity.WARNING);
    }

    public String subject() {
        return subject;
    }

    public boolean isReadFromHolds() {
        return !sampleByHost.isEmpty();
    }

    /** Returns whether it was read from holds, of which the first ended before this instant. */
    public boolean hasHoldBefore(long nanos) {
        return firstNanos < nanos;
    }

    /** Returns whether another finding blames one of those holds. */
    public boolean hasHoldOf(Finding other) {
        return other.culprits().stream()
                .flatMap(host -> sampleByHost.getOrDefault(host, List.of()).stream())
                .anyMatch(other.blamedHolds());
    }

    public long lastNanos(long nowNanos) {
        return Math.min(lastNanos, nowNanos);
    }

    /** Returns the moment up to which the harm in its ledgers belongs to it. A queue takes a moment to move on. */
    public long costsUntilNanos(long nowNanos) {
        return Math.min(nowNanos, lastNanos(nowNanos) + Ledger.SLOT_NANOS / 2);
    }

    public Blocked blocked() {
        return blocked;
    }

    public Cost cost() {
        return cost;
    }

    public Optional<ChargedHold> aged() {
        return aged;
    }

    public Map<ChargedHold, Cost> holds() {
        return holds;
    }

    public Map<ChargedHold, Cost> foreignHolds() {
        return foreignHolds;
    }

    public List<Ledger> ledgers() {
        return ledgers;
    }

    public double intensity() {
        return intensity;
    }

    public boolean concerns(Key key) {
        return keys.contains(key) || patterns.stream().anyMatch(all -> all.matches(key));
    }

    public Optional<EvidenceChart> buildChart() {
        return chart.get();
    }

    /** Describes this moment, without its cost and its chart. */
    public Finding describe() {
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
                OptionalLong.empty(),
                List.of(),
                Cost.NONE,
                lostNanos,
                List.copyOf(summary),
                Objects.requireNonNull(advice),
                nextStep,
                Collections.unmodifiableSequencedMap(evidence),
                Optional.empty());
    }

    /** The identity of what follows a force release. That can take many keys of a pattern, which are one finding. */
    public record AfterForce(KeyPattern pattern) {}
}
