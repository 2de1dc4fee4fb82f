package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.findings.EvidenceChart;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Occurrence;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.Blocked;
import io.ticketing.app.operations.analysis.findings.checks.Check;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.checks.Persistence;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The course of one finding: the latest occurrence with its present state and its worst moment, and the times and
 * totals of the earlier ones. An incident follows it as a cause. Times are from the local monotonic clock. Use it only on the
 * thread of the diagnosis.
 */
public final class Episode {
    private static final int MAX_KEYS_ONCE_ENDED = 500;

    /** A check may miss trouble for this long before its last figures no longer pass for the present ones. */
    private static final long FRESH_NANOS = 5 * Check.SECOND;

    /** The event that ends a hold may arrive this long after its key's state has changed. */
    private static final long LATE_EVENT_NANOS = 10 * Check.SECOND;

    /** The server's clock dates that event, and is only estimated. */
    private static final long CLOCK_ERROR_NANOS = Check.SECOND / 2;

    /** A hold is dated by its grant if the key was wanted this soon, so that it does not have two lengths. */
    private static final long BUSY_KEY_NANOS = 10 * Check.SECOND;

    private static final long LONGEST_SIGN_NANOS = 60 * Check.SECOND;

    private final Object identity;
    private final RunningCosts costs = new RunningCosts();
    private final Persistence asking = new Persistence();
    private long number;
    private long sinceNanos;
    private long beganNanos;
    private long seenNanos;
    private long checkedNanos;

    /** When the trouble last showed. A check that reads a sample of holds goes on finding it for a while. */
    private long lastNanos;

    /** When it last made a request fail or wait for long, if it is read from ledgers. */
    private long hurtNanos = Long.MIN_VALUE;

    private long missedNanos;
    private int occurrences = 1;
    private List<Occurrence> earlier = List.of();
    private Finding worst;
    private double worstIntensity;
    private Optional<ChargedHold> aged = Optional.empty();
    private Blocked mostBlocked = Blocked.NOBODY;
    private Cost earlierCost = Cost.NONE;
    private Cost cost = Cost.NONE;
    private Cost inherited = Cost.NONE;

    /** A hold may have made requests fail before its check saw trouble, as before its holder died. */
    private long firstFailedNanos;

    private boolean isReplaced;
    private Optional<Expectation> judgedBy = Optional.empty();
    private boolean isRedeclared;
    private Optional<EvidenceChart> lastChart = Optional.empty();
    private List<HoldEndings.Watch> blamed = List.of();
    private Optional<HoldEndings.Ending> ending = Optional.empty();

    /** What the check reported last, or null between occurrences and after the end. */
    private @Nullable Symptom latest;

    private boolean isListed;
    private @Nullable Finding told;

    Episode(long number, long sinceNanos, Symptom first, long nowNanos) {
        this.number = number;
        this.identity = first.identity();

        this.sinceNanos = sinceNanos;
        this.beganNanos = sinceNanos;
        this.worst = first.describe();
        this.firstFailedNanos = first.holds().keySet().stream()
                .mapToLong(ChargedHold::firstFailedNanos)
                .reduce(Long.MAX_VALUE, Math::min);
        see(first, nowNanos);
        this.cost = first.cost();
    }

    void see(Symptom symptom, long nowNanos) {
        // Beside another trouble, a symptom leaves out the keys that it shares with that one.
        boolean isAsBad =
                symptom.intensity() == worstIntensity && symptom.foreignHolds().isEmpty();
        if (symptom.intensity() > worstIntensity || isAsBad || symptom.severity() != worst.severity()) {
            worst = symptom.describe();
            worstIntensity = symptom.intensity();
            aged = symptom.aged();
        }
        cost = costs.add(symptom, cost, nowNanos);
        mostBlocked = mostBlocked.worse(symptom.blocked());
        asking.note(symptom.isAsked(), nowNanos);
        latest = symptom;
        seenNanos = nowNanos;
        lastNanos = symptom.lastNanos(nowNanos);
        symptom.ledgers()
                .forEach(ledger -> hurtNanos =
                        Math.max(hurtNanos, Math.min(ledger.lastHurtNanos(), symptom.costsUntilNanos(nowNanos))));
    }

    /** Notes that the check has looked for this trouble, whether or not it has found it. */
    void checked(long nowNanos) {
        missedNanos = checkedNanos <= seenNanos ? nowNanos : missedNanos;
        checkedNanos = nowNanos;
    }

    /** Watches the holds that the check has just blamed. */
    void watchHolds(HoldEndings endings, long nowNanos) {
        if (latest != null && seenNanos == nowNanos) {
            blamed = latest.holds().keySet().stream().map(endings::watch).toList();
        }
    }

    /** Leaves out what an earlier finding of another kind has counted for the same holds, as a hang has before a crash. */
    void takeOverFrom(Episode before) {
        Cost counted =
                before.costs.handOver(Objects.requireNonNull(latest).holds().keySet());
        cost = cost.beyond(counted);
        firstFailedNanos = counted.equals(Cost.NONE) ? firstFailedNanos : Long.MAX_VALUE;
    }

    /** Adds the last costs of the holds that have ended. */
    void settle(long nowNanos) {
        Cost added = costs.addedAtTheirEnds(nowNanos);
        cost = cost.plus(added);
        if (latest == null) {
            costs.trim();
        }
        told = added.equals(Cost.NONE) ? told : null;
    }

    /**
     * Looks for what ended the last occurrence. It is the first end of a
     * blamed hold before the check missed the trouble, or the last if each blocks by itself. A hold that ends later had ceased to matter.
     */
    void learnEnding(HoldEndings endings, CheckRound now) {
        Optional<HoldEndings.Ending> before = ending;
        if (!blamed.isEmpty()) {
            findEnding(now);
        }
        // The journal may explain a release at any later time.
        ending = ending.map(end -> endings.explain(end, now.state()));
        told = ending.equals(before) ? told : null;
    }

    private void findEnding(CheckRound now) {

        ending = blamed.stream()
                .flatMap(watch -> watch.ending().stream())
                .filter(end -> end.atNanos() <= missedNanos + CLOCK_ERROR_NANOS)
                .min(Comparator.comparingLong(end -> blocksEachKey() ? -end.atNanos() : end.atNanos()));
        if (ending.isPresent() || now.nanos() - missedNanos > LATE_EVENT_NANOS) {
            blamed = List.of();
        }
    }

    private boolean blocksEachKey() {
        return kind() == FindingKind.DEAD_HOLDER || kind() == FindingKind.HANGING_HOLDER;
    }

    /** Returns whether the holds of this episode have ended, while those of one that overlaps it go on. */
    boolean wasBeside(Episode other) {
        return blocksEachKey() && ending.isPresent() && other.beganNanos <= seenNanos;
    }

    /** Notes whether the table of names has changed for this finding since it was last reported. */
    void compareDeclaration(CheckRound now) {
        Optional<Expectation> declared = firstKey().map(now::declared);
        judgedBy = seenNanos == now.nanos() ? declared : judgedBy;
        isRedeclared = !declared.equals(judgedBy);
    }

    /** Returns whether a symptom is the same trouble again. */
    boolean isRepeatedBy(Symptom symptom) {
        return kind() == symptom.kind()
                && severity() == symptom.severity()
                && (identity.equals(symptom.identity()) || worst.subject().equals(symptom.subject()));
    }

    /** Takes the place of an episode that this one repeats. If the two overlap, the trouble never went away. */
    void succeed(Episode before) {
        number = before.number;
        sinceNanos = Math.min(sinceNanos, before.sinceNanos);
        if (beganNanos > before.seenNanos) {
            countAfter(before);
            earlierCost = before.earlierCost.plus(before.cost);
            return;
        }
        before.replace();
        beganNanos = Math.min(beganNanos, before.beganNanos);
        occurrences = before.occurrences;
        earlier = before.earlier;
        earlierCost = before.earlierCost;
        cost = cost.max(before.cost);
        mostBlocked = mostBlocked.worse(before.mostBlocked);
        firstFailedNanos = Math.min(firstFailedNanos, before.firstFailedNanos);
        if (before.worstIntensity > worstIntensity) {
            worst = before.worst;
            worstIntensity = before.worstIntensity;
            aged = before.aged;
        }
    }

    /**
     * Takes the beginning and the costs from a monitor that may have seen more of the present occurrence.
     *
     * @param isAfterIt whether this analysis began after the monitor had counted, so that their costs add up
     */
    void continueFrom(Finding told, boolean isAfterIt) {
        // An entry's times are rounded, and come through another estimate of the server's clock.
        beganNanos = beganNanos - told.sinceNanos() > CLOCK_ERROR_NANOS ? told.sinceNanos() : beganNanos;
        sinceNanos = Math.min(sinceNanos, beganNanos);
        Cost more = told.cost().beyond(isAfterIt ? inherited : cost);
        inherited = inherited.plus(more);
        cost = cost.plus(more);
        this.told = null;
    }

    /** Counts and lists the occurrences of another episode as earlier ones. */
    void countAfter(Episode before) {
        Occurrence last = new Occurrence(
                before.datedNanos(),
                before.endNanos(),
                before.worst.subject(),
                before.worst.keys().stream().limit(Occurrence.MAX_KEYS).toList());
        occurrences = before.occurrences + 1;
        earlier = Stream.concat(Stream.of(last), before.earlier.stream())
                .limit(Finding.MAX_EARLIER)
                .toList();
    }

    /** Ends the present occurrence, and lets go of its locks and of most of its keys, which would waste memory. */
    void pause() {
        lastChart = Objects.requireNonNull(latest).buildChart().map(EvidenceChart::withoutLastSlot);
        latest = null;

        worst = worst.withoutLocks(MAX_KEYS_ONCE_ENDED);
    }

    /** Notes that another episode tells of the same trouble. */
    void replace() {
        isReplaced = true;
    }

    /**
     * Returns whether this is a trouble of its own beside one of a kind that is read from sums. It is no first sign of
     * that if it is the narrower cause, if somebody had to end it, or if it was too long.
     */
    boolean isApartFrom(FindingKind next) {
        boolean wasSerious = endNanos() - beganNanos >= LONGEST_SIGN_NANOS
                || ending.filter(end -> end.isInvoluntary() && !end.isExpiry()).isPresent();
        return mayBeApartFrom(next) && (kind().compareTo(next) < 0 || (wasSerious && !kind().isEstimated()));
    }

    /** Does the same for a symptom. If that was read from holds, they show whether this trouble's were among them. */
    boolean isApartFrom(Symptom next) {
        if (next.ledgers().isEmpty() || !isAbout(next)) {
            return false;
        }
        boolean isShownByHolds = next.isReadFromHolds() && kind().blamesItsClients() && mayBeApartFrom(next.kind());
        return isShownByHolds ? !next.hasHoldOf(occurrence()) : isApartFrom(next.kind());
    }

    private boolean mayBeApartFrom(FindingKind next) {
        return severity() != Severity.NOTICE
                && kind() != next
                && (kind().mayBeFirstSign() || kind() == FindingKind.OWN_LOCK);
    }

    /** Keeps a symptom that is read from sums from claiming the time and the cost of this trouble. */
    void keepApart(Symptom next, long nowNanos) {
        long endNanos = endNanos();
        if (endNanos > next.sinceNanos() && isApartFrom(next)) {
            if (kind().blamesItsClients() && next.hasHoldBefore(endNanos)) {
                // Its own holds show that it began beside this one.
                next.without(cost.times(Math.min(1, (endNanos - next.sinceNanos()) / (1.0 + endNanos - beganNanos))));
            } else {
                next.notBefore(Ledger.slotOf(endNanos) + Ledger.SLOT_NANOS, nowNanos);
            }
        }
    }

    /** Returns whether another finding has turned out to tell of the same trouble. */
    public boolean isReplaced() {
        return isReplaced;
    }

    /** Notes whether the diagnosis lists this episode as active. */
    void setListed(boolean isListedNow) {
        told = isListed || isListedNow ? null : told;
        isListed = isListedNow;
    }

    /** Returns the finding as of the last run of the checks. It has no chart while it is active. */
    public Finding finding() {
        if (told == null) {
            told = isListed ? asActive(false) : asEnded();
        }
        return told;
    }

    /** Does the same, but tells an occurrence as over once an event has ended it, although its finding may only pause. */
    public Finding occurrence() {
        return finding().isPaused() && ending.isPresent() ? asEnded() : finding();
    }

    /**
     * Tells the finding in the present tense while its check reports it, and otherwise as one that pauses.
     *
     * @param hasChart false saves the time that the chart takes
     */
    Finding asActive(boolean hasChart) {
        Optional<EvidenceChart> chart = latest == null ? lastChart : hasChart ? latest.buildChart() : Optional.empty();
        if (latest != null && checkedNanos - seenNanos <= FRESH_NANOS) {
            Finding now = latest.describe();
            return tell(Tense.PRESENT, now, latest.blocked(), now.advice(), chart);
        }
        String advice = hasRecurred() ? "recurring.advice" : latest == null ? "aftermath.advice" : "paused.advice";
        return tell(
                Tense.PAUSED, worst.withoutLocks(MAX_KEYS_ONCE_ENDED), mostBlocked, FindingMessage.of(advice), chart);
    }

    Finding asEnded() {
        FindingMessage advice = isRedeclared
                ? FindingMessage.of("ended.redeclared")
                : worst.advice()
                        .inThePast()
                        .orElseGet(() -> FindingMessage.of(mayStillHang() ? "ended.advice.holder" : "ended.advice"));
        return tell(Tense.ENDED, worst, mostBlocked, advice, lastChart);
    }

    /** Taking the key from a hanging holder helps its waiters, but does nothing for the holder. */
    private boolean mayStillHang() {
        return kind() == FindingKind.HANGING_HOLDER
                && ending.filter(end -> severity() == Severity.NOTICE ? end.isForced() : end.isInvoluntary())
                        .isPresent();
    }

    private enum Tense {
        PRESENT,
        PAUSED,
        ENDED
    }

    private Finding tell(
            Tense tense, Finding moment, Blocked blocked, FindingMessage advice, Optional<EvidenceChart> chart) {
        Cost total = earlierCost.plus(cost);
        List<FindingMessage> summary = new ArrayList<>(moment.summary());
        SequencedMap<String, Number> evidence = new LinkedHashMap<>(moment.evidence());
        aged.filter(hold -> tense != Tense.PRESENT
                        && hold.endedNanos() <= Math.max(seenNanos, missedNanos + CLOCK_ERROR_NANOS))
                .map(hold -> hold.endedNanos() - hold.grantedNanos())
                .ifPresent(nanos -> {
                    summary.replaceAll(sentence -> sentence.withAge(nanos));
                    evidence.put(Symptom.HELD, Symptom.seconds(nanos));
                });
        if (tense != Tense.PRESENT || asking.goesOn()) {
            summary.addAll(blocked.sentences(cost));
        }
        ending.ifPresent(end -> summary.addAll(end.sentences()));
        if (hasRecurred()) {
            summary.add(
                    FindingMessage.of("recurring", occurrences, new FindingMessage.FirstOf(earlier, occurrences - 1)));
            evidence.put("occurrences", (long) occurrences);
        }
        if (total.lostNanos() > cost.lostNanos() || total.failed() > cost.failed()) {
            summary.add(FindingMessage.of(
                    total.failed() == 0
                            ? "recurring.waited"
                            : total.lostNanos() == 0 ? "recurring.failed" : "recurring.both",
                    FindingMessage.span(total.lostNanos()),
                    total.failed()));
        }
        if (blocked.clients() > 0) {
            evidence.put("blockedClients", (long) blocked.clients());
            evidence.put("waiting", (long) blocked.waiting());
        }
        if (!total.equals(Cost.NONE) || blocked.clients() > 0) {
            evidence.put("lostSeconds", Symptom.seconds(total.lostNanos()));
            evidence.put("failures", total.failed());
            evidence.put(Finding.WAITED, Symptom.seconds(cost.waitedNanos()));
            evidence.put(Finding.FAILED, cost.failed());
            evidence.put(Finding.REFUSED_TRIES, cost.refusedTries());
        }
        // A hold goes on without requests, but the harm of a ledger does not.
        boolean goesOn = tense == Tense.PRESENT
                && (asking.goesOn() || Objects.requireNonNull(latest).ledgers().isEmpty());
        summary.replaceAll(sentence -> sentence.inTense(goesOn));
        return new Finding(
                number,
                kind(),
                switch (tense) {
                    case PRESENT -> moment.severity();
                    case PAUSED -> severity() == Severity.CRITICAL ? Severity.WARNING : severity();
                    case ENDED -> severityOnceEnded();
                },
                moment.subject(),
                moment.clients(),
                moment.keys(),
                moment.pattern(),
                datedNanos(),
                tense == Tense.PAUSED ? OptionalLong.of(endNanos()) : OptionalLong.empty(),
                tense == Tense.ENDED ? OptionalLong.of(endNanos()) : OptionalLong.empty(),
                earlier,
                cost,
                Math.max(moment.lostNanos(), total.lostNanos()),
                List.copyOf(summary),
                advice,
                moment.nextStep(),
                Collections.unmodifiableSequencedMap(evidence),
                chart);
    }

    private long datedNanos() {
        long nanos = Math.min(beganNanos, firstFailedNanos);
        return aged.filter(_ -> kind() == FindingKind.HANGING_HOLDER || firstFailedNanos < beganNanos)
                .map(ChargedHold::grantedNanos)
                .filter(granted -> granted < nanos && nanos - granted <= BUSY_KEY_NANOS)
                .orElse(nanos);
    }

    /** The checks look only once a second, but the event that ends a hold has the exact time. */
    private long endNanos() {
        return Math.max(beganNanos, ending.map(HoldEndings.Ending::atNanos).orElse(lastNanos));
    }

    /** Returns when trouble that is read from sums last hurt a request, or {@link Long#MIN_VALUE} if none has failed. */
    public long hurtNanos() {
        return cost.failed() > 0 ? hurtNanos : Long.MIN_VALUE;
    }

    Object identity() {
        return identity;
    }

    long number() {
        return number;
    }

    FindingKind kind() {
        return worst.kind();
    }

    Severity severity() {
        return worst.severity();
    }

    /** Returns whether a symptom affects the worst key of this trouble, or lies in the pattern that it is about. */
    boolean isAbout(Symptom other) {
        return firstKey()
                .map(other::concerns)
                .orElseGet(() -> other.keys().stream().limit(1).anyMatch(worst::concerns));
    }

    Optional<Key> firstKey() {
        return worst.keys().stream().findFirst();
    }

    /** Returns when the first occurrence began. */
    long sinceNanos() {
        return sinceNanos;
    }

    /** Returns when the present occurrence began. */
    long beganNanos() {
        return beganNanos;
    }

    long seenNanos() {
        return seenNanos;
    }

    boolean isRedeclared() {
        return isRedeclared;
    }

    boolean hasRecurred() {
        return occurrences > 1;
    }

    /** That this program could not reach a server needs no action once it has reconnected. */
    private Severity severityOnceEnded() {
        return kind() == FindingKind.UNREACHABLE && severity() == Severity.WARNING ? Severity.NOTICE : severity();
    }
}
