package io.ticketing.app.cli.inspect.record;

import static io.ticketing.app.operations.analysis.findings.generator.VirtualTime.SECOND;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares statements with the clients' log, and keeps the first mistake of each kind for each reader. */
final class Referee {
    /** The checks need this long to be sure of a hang, and the rule to take it for a cause. */
    private static final long FOUND_NANOS = 30 * SECOND;

    /** The simulated observer gets the events only this often, so the newest may still be on their way. */
    private static final long SAMPLE_NANOS = SECOND / 2;

    private final Troubles troubles;
    private final Map<String, String> mistakes = new LinkedHashMap<>();
    private final Map<String, Statement> earlier = new HashMap<>();

    /**
     * Where a statement was read.
     *
     * @param currentNanos the surface must know what has happened before this instant
     */
    record Source(String reader, String surface, long currentNanos, boolean isMonitorAway) {}

    Referee(Troubles troubles) {
        this.troubles = troubles;
    }

    Collection<String> mistakes() {
        return mistakes.values();
    }

    void expect(boolean isRight, Source source, String rule, Object details) {
        if (!isRight) {
            mistakes.putIfAbsent(
                    source.reader() + rule,
                    "%n%s: %s, in the %s of the %s: %s"
                            .formatted(
                                    Troubles.time(troubles.scene.nowNanos()),
                                    rule,
                                    source.surface(),
                                    source.reader(),
                                    details));
        }
    }

    void check(Source source, Statement said) {
        List<Fault> faults = troubles.faults.get(said.subject());
        expect(faults != null, source, "incident without a fault", said);
        if (faults == null) {
            return;
        }
        Statement before = earlier.put(source.reader() + source.surface() + said.subject(), said);
        expect(
                before == null || before.failed() <= said.failed(),
                source,
                "count falls",
                List.of(String.valueOf(before), said));
        checkCount(source, "total", said.failed(), Troubles.keysOf(said.subject()), said.since(), said.last(), said);
        // The sentence about the totals does not mention a gap of less than a second.
        expect(
                said.admitsGap()
                        || troubles.leaderlessSeconds() < 1
                        || !troubles.hasFailover(
                                said.since().toNanos(), said.last().fromNanos() - 6 * SECOND),
                source,
                "failover is not admitted",
                said);
        expect(begins(faults.getFirst(), said.since()), source, "wrong beginning", said);
        expect(!said.since().text().startsWith("≈"), source, "exact beginning is estimated", said);
        checkState(source, said, faults);
        said.causes().ifPresent(causes -> checkCauses(source, said, causes, faults));
    }

    /** A request that fails after the end counts if it has spent most of its wait before it. */
    private void checkCount(
            Source source, String what, long failed, List<String> keys, Moment since, Moment last, Statement said) {
        List<Actor.Failure> log = troubles.timeouts(keys).toList();
        long least = log.stream()
                .filter(one -> one.atNanos() > since.toNanos())
                .filter(one -> (isSettled(source, last, said) ? middleOf(one) : one.atNanos() + SAMPLE_NANOS)
                        < last.fromNanos())
                .count();
        long most = log.stream()
                .filter(one -> one.atNanos() >= since.fromNanos())
                .filter(one -> (said.state().equals("open") && last.equals(said.last()) ? one.atNanos() : middleOf(one))
                        <= last.toNanos())
                .count();
        expect(
                least <= failed && failed <= most,
                source,
                what + " is too " + (failed < least ? "low" : "high"),
                "%d instead of %d to %d in %s".formatted(failed, least, most, said));
    }

    private static boolean isSettled(Source source, Moment last, Statement said) {
        boolean isPresent = said.state().equals("open") && last.equals(said.last());
        return !isPresent && last.toNanos() + 5 * SECOND < source.currentNanos();
    }

    private static long middleOf(Actor.Failure failure) {
        return (failure.askedNanos() + failure.atNanos()) / 2;
    }

    /** No event tells of a closed connection, so the observer learns of it with its next sample. */
    private boolean begins(Fault fault, Moment since) {
        long nanos = fault.sinceNanos;
        return since.toNanos() >= nanos
                && since.fromNanos() <= nanos + (fault.kind == Fault.Kind.CRASH ? SAMPLE_NANOS : 0);
    }

    private void checkState(Source source, Statement said, List<Fault> faults) {
        long nowNanos = troubles.scene.nowNanos();
        long currentNanos = source.currentNanos();
        if (said.state().equals("unknown") && source.isMonitorAway()) {
            return;
        }
        if (faults.stream().anyMatch(one -> one.sinceNanos < currentNanos - FOUND_NANOS && one.untilNanos > nowNanos)) {
            expect(List.of("open", "").contains(said.state()), source, "trouble reads as over", said);
            expect(said.last().toNanos() >= currentNanos, source, "figures are old", said);
        }
        List<Fault> begun =
                faults.stream().filter(one -> one.sinceNanos <= nowNanos).toList();
        if (!begun.isEmpty() && begun.getLast().untilNanos < currentNanos) {
            expect(List.of("mended", "ended", "").contains(said.state()), source, "mended trouble goes on", said);
            expect(said.last().includes(begun.getLast().untilNanos), source, "wrong end", said);
        }
    }

    /** A new leader does not know the holder's connection, and can only name the host that has released. */
    private String outcomeOf(Fault fault) {
        return fault.ending == Fault.Ending.RELEASE && troubles.hasFailover(fault.sinceNanos, fault.untilNanos)
                ? "a release by " + fault.host + "."
                : fault.ending.words;
    }

    private void checkCauses(Source source, Statement said, List<Statement.Cause> causes, List<Fault> faults) {
        long due = faults.stream()
                .filter(one -> one.sinceNanos < source.currentNanos() - FOUND_NANOS)
                .count();
        expect(causes.size() >= due, source, "cause is missing", said);
        expect(causes.size() <= faults.size(), source, "cause too many", said);
        for (int index = 0; index < Math.min(causes.size(), faults.size()); index++) {
            Statement.Cause cause = causes.get(index);
            Fault fault = faults.get(index);
            expect(cause.title().equalsIgnoreCase(fault.kind.title), source, "wrong cause", said);
            expect(cause.words().matches(".*\\Q" + fault.host + "\\E\\b.*"), source, "wrong culprit", said);
            expect(begins(fault, cause.since()), source, "wrong beginning of a cause", said);
            if (fault.untilNanos < source.currentNanos()) {
                expect(
                        cause.until()
                                .filter(until -> until.includes(fault.untilNanos))
                                .isPresent(),
                        source,
                        "wrong end of a cause",
                        said);
                expect(cause.words().contains(outcomeOf(fault)), source, "wrong outcome", said);
            }
            cause.failed()
                    .ifPresent(failed -> checkCount(
                            source,
                            "count of a cause",
                            failed,
                            fault.keys,
                            cause.since(),
                            cause.until().orElse(said.last()),
                            said));
        }
    }
}
