package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.Account;
import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.account.Rounds;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.checks.CheckRound;
import io.ticketing.app.operations.analysis.findings.checks.Persistence;
import io.ticketing.app.operations.analysis.findings.checks.Symptom;
import io.ticketing.app.operations.analysis.ledger.Bar;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.ledger.Waits;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The harm that the last five minutes show for a pattern, a key or a host. Times are from the local monotonic clock.
 * Instances are immutable.
 *
 * @param lastNanos when the harm was last seen
 * @param holder the host whose holds bear most of it, or an empty string
 */
public record Suffering(Subject subject, Measure measure, long sinceNanos, long lastNanos, String holder) {
    /** Harm that was not seen for this long has paused or stopped. */
    static final long PRESENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Describes the harm that was read from this ledger. */
    static Suffering of(Subject subject, Harm harm, Ledger ledger) {
        Tally sums = harm.recent();
        Measure measure = switch (harm.level()) {
            case FAILURES ->
                sums.has(Item.REFUSED_CONNECTIONS)
                        ? new Measure.RefusedConnections(sums.get(Item.REFUSED_CONNECTIONS))
                        : new Measure.Failures(
                                sums.unexpected().failures(), sums.unexpected().failureShare(), 0);
            case REFUSALS ->
                new Measure.Polling(
                        sums.refusedShare(), harm.usual().orElseThrow().refusedShare());
            case LONG_WAITS, LONGER_WAITS, STANDING_QUEUE ->
                new Measure.Waits(
                        Waits.meanNanos(harm, ledger),
                        harm.usual().orElseThrow().meanWaitNanos());
        };
        return new Suffering(subject, measure, harm.sinceNanos(), harm.untilNanos(), "");
    }

    static Suffering of(Subject subject, Bursts bursts) {
        Harm harm = bursts.harm();
        Tally.Unexpected sums = harm.recent().unexpected();
        Measure measure = new Measure.Failures(sums.failures(), sums.failureShare(), bursts.pauseNanos());
        return new Suffering(subject, measure, harm.sinceNanos(), harm.untilNanos(), "");
    }

    boolean isPresentAt(long nowNanos) {
        return nowNanos - lastNanos < PRESENT_NANOS;
    }

    /** Returns whether requests wait or are turned away now. An overlong hold and a dead leader need none. */
    boolean hurtsAt(Account account, PatternAccount pattern, long nowNanos) {
        Ledger ledger = subject instanceof Subject.OfAddress(String host)
                ? account.hosts().of(host)
                : cutIn(account, pattern).ledger();
        Tally sums = Persistence.presentOf(ledger, nowNanos);
        return measure instanceof Measure.Overlong
                || measure instanceof Measure.Leaderless
                || (measure instanceof Measure.Stopped && hasLongRounds(pattern))
                || sums.requests() > sums.get(Item.GRANTS)
                || sums.unexpected().waitedNanos() > 0
                || sums.has(Item.REFUSED_CONNECTIONS);
    }

    /** The clients of such work are silent between its rounds, so only {@link StoppedWork} can tell that they have left. */
    private boolean hasLongRounds(PatternAccount pattern) {
        return key().flatMap(pattern.rounds()::of)
                .flatMap(Rounds::roundNanos)
                .or(pattern.rounds().ofAll()::roundNanos)
                .filter(nanos -> 2 * nanos > Bar.SLICE_NANOS)
                .isPresent();
    }

    Optional<Key> key() {
        return subject instanceof Subject.OfKey(Key key) ? Optional.of(key) : Optional.empty();
    }

    /** Returns the account of the key that suffers, or else that of its pattern. */
    Cut cutIn(Account account, PatternAccount pattern) {
        return key().map(account::cutOf).orElse(pattern);
    }

    /** Says who suffers how much. */
    FindingMessage sentence() {
        return measure.sentence(subject, lastNanos - sinceNanos);
    }

    /** Reports this harm as a finding without a cause, unless a warning tells of its key. */
    void report(PatternAccount pattern, boolean goesOn, CheckRound now) {
        if (now.symptoms().stream()
                .anyMatch(other -> other.isWarning() && other.concerns(key().orElse(pattern.example())))) {
            return;
        }
        Cut cut = cutIn(now.account(), pattern);
        Symptom symptom = new Symptom(FindingKind.DEGRADED, pattern.pattern(), Severity.WARNING, sinceNanos)
                .addSentence(sentence().inTense(goesOn))
                .withAdvice(NextStep.lookAt(cut), holder.isEmpty() ? "degraded.advice" : "degraded.advice.holder")
                .chart(() -> now.harmChart(List.of(cut.ledger())));
        key().ifPresentOrElse(own -> symptom.withSubject(own).keys(List.of(own)), () -> symptom.about(cut));
        if (!holder.isEmpty()) {
            symptom.addSentence("degraded.culprit", new Subject.OfAddress(holder));
        }
        now.report(symptom.costing(List.of(cut.ledger()), now.nanos()));
    }

    Suffering behind(String host) {
        return new Suffering(subject, measure, sinceNanos, lastNanos, host);
    }
}
