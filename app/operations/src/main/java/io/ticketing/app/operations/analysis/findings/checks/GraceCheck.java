package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.findings.Variant;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** Reports the {@linkplain Grace wait after a crash} as the cause of all waiting meanwhile. */
final class GraceCheck implements Check {

    /** One wait takes at most a minute, so only a server that keeps crashing or being restarted waits this long in all. */
    private static final long ENDLESS_NANOS = 150 * SECOND;

    /** Waits add up if each begins within this time of the last. */
    private static final long RETURN_NANOS = 60 * SECOND;

    private long sinceNanos;
    private long seenNanos = Long.MIN_VALUE;
    private boolean hasServed;

    /** The length of the waits before {@link #sinceNanos}, between which the server has granted. */
    private long earlierNanos;

    @Override
    public void examine(CheckRound now) {
        Optional<Grace> found = Grace.of(now.state().nodes());
        if (found.isEmpty()) {
            hasServed = true;
            // A server that keeps crashing must not page anew at each crash.
            if (waitedNanos() >= ENDLESS_NANOS && now.nanos() - seenNanos <= RETURN_NANOS) {
                now.report(describeEndless());
            }
            return;
        }
        Grace grace = found.get();
        if (seenNanos < grace.sinceNanos() - RETURN_NANOS) {
            earlierNanos = 0;
            sinceNanos = grace.sinceNanos();
        } else if (hasServed && grace.sinceNanos() > seenNanos) {
            earlierNanos += seenNanos - sinceNanos;
            sinceNanos = grace.sinceNanos();
        }
        hasServed = false;
        seenNanos = now.nanos();
        Symptom symptom = describe(grace, now);
        now.report(symptom);
        now.patterns().all().forEach(pattern -> now.claim(pattern, symptom));
        now.account().chargedHolds().stream()
                .map(ChargedHold::key)
                .filter(key -> !outlasts(key, grace, now))
                .forEach(key -> now.claim(key, symptom));
    }

    /** A lease that ends with the wait delays nobody. Its holder may even have released it just before the crash. */
    private static boolean outlasts(Key key, Grace grace, CheckRound now) {
        ObservedHolder holder = now.tracker().keys().holder(key);
        return holder != null && holder.leaseEndsNanos() > grace.endNanos() + SECOND;
    }

    private Symptom describe(Grace grace, CheckRound now) {
        long leftNanos = grace.leftAt(now.nanos()).toNanos();
        Symptom symptom = waitedNanos() >= ENDLESS_NANOS
                ? describeEndless()
                : symptom(Severity.WARNING).withAdvice(new NextStep.ShowEvents(), "restart.advice.grace");
        return symptom.addSentence(
                        Variant.GRACE.sentence(), FindingMessage.span(leftNanos), FindingMessage.time(grace.endNanos()))
                .seconds("waitLeftSeconds", leftNanos);
    }

    private Symptom describeEndless() {
        return symptom(Severity.CRITICAL)
                .addSentence("restart.grace.again", FindingMessage.span(waitedNanos()))
                .withAdvice(new NextStep.ShowEvents(), "restart.advice.again");
    }

    private Symptom symptom(Severity severity) {
        return new Symptom(FindingKind.RESTART, Variant.GRACE.sentence(), severity, sinceNanos)
                .withLostTime(seenNanos - sinceNanos);
    }

    private long waitedNanos() {
        return earlierNanos + seenNanos - sinceNanos;
    }
}
