package io.ticketing.app.drills.results;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.history.Violation;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The measurements of one drill. Durations are in milliseconds, as seen by clients on this machine. The result is
 * stored as part of a {@link DrillRecord}.
 *
 * @param injection the fault that started the measurement
 * @param otherFaults the other faults that were active during the measurement; empty in results of earlier releases
 * @param outageMillis the longest gap between grants that a fault or a leader change explains, and that began before
 *     the fault was undone
 * @param undoneOutageMillis the longest further outage after the fault was undone; 0 if it was not undone
 * @param unexplainedPauseMillis the longest notable gap that is no outage; empty if there was none, and in results of
 *     earlier releases
 * @param keyOutageMillis for each key, the longest gap between its grants from the fault on
 * @param lockedKeys how many keys stayed locked for a whole lease while the cluster served other keys; empty if the
 *     outage was too long or the network too slow to judge that, and in results of earlier releases
 * @param newLeaderMillis the time from the fault until a new leader reported itself; empty if none did
 * @param leaderChanges how often a node became the leader from the fault on; empty in results of earlier releases
 * @param firstGrantMillis the time from the fault to the end of the outage; empty if nothing was granted afterwards
 * @param acquires the number of acquires for each outcome
 * @param releases the number of releases for each outcome
 * @param queueBefore the owners that waited for one key, in the order of their requests
 * @param queueAfter the same owners in the order in which they got the key after the fault; empty if that is not known
 * @param operations the number of operations that were checked
 * @param violations the violations of the lock service's guarantees
 * @param unchecked why the check gave up; empty if it finished
 * @param grantsPerTenth the number of grants in each tenth of a second since the start
 * @param faultTenth the index of the tenth in which the fault began
 * @param undoneTenth the index of the tenth in which the fault was undone, if it was
 */
public record DrillResult(
        Injection injection,
        List<Injection> otherFaults,
        double outageMillis,
        double undoneOutageMillis,
        OptionalLong unexplainedPauseMillis,
        Map<String, Double> keyOutageMillis,
        OptionalInt lockedKeys,
        OptionalLong newLeaderMillis,
        OptionalInt leaderChanges,
        OptionalLong firstGrantMillis,
        Map<String, Long> acquires,
        Map<String, Long> releases,
        List<String> queueBefore,
        List<String> queueAfter,
        int operations,
        List<Violation> violations,
        Optional<Problem> unchecked,
        List<Integer> grantsPerTenth,
        int faultTenth,
        OptionalInt undoneTenth) {
    /** Returns all faults, beginning with the one that started the measurement. */
    public List<Injection> faults() {
        return Stream.concat(Stream.of(injection), otherFaults.stream()).toList();
    }

    /** Returns the period of the outage, to a millisecond, unless it never ended. */
    public Optional<GrantGap> outage() {
        return firstGrantMillis.stream()
                .map(millis -> injection.atNanos() + TimeUnit.MILLISECONDS.toNanos(millis))
                .mapToObj(endNanos -> new GrantGap(endNanos - Math.round(outageMillis * 1e6), endNanos))
                .findFirst();
    }

    /** Returns the tenths of the measurement in which a fault began. */
    public IntStream beginTenths() {
        return faults().stream().mapToInt(fault -> tenthOf(fault.atNanos())).filter(tenth -> tenth >= 0);
    }

    /** Returns the tenths in which a fault was undone. */
    public IntStream undoneTenths() {
        return otherFaults.isEmpty()
                ? undoneTenth.stream()
                : faults().stream()
                        .flatMapToLong(fault -> fault.undoneNanos().stream())
                        .mapToInt(this::tenthOf);
    }

    private int tenthOf(long nanos) {
        return faultTenth + (int) Math.round((nanos - injection.atNanos()) / 1e8);
    }

    /** Returns whether the replies violated a lock guarantee, were all correct, or could not all be checked. */
    public DrillVerdict verdict() {
        if (!violations.isEmpty()) {
            return DrillVerdict.WRONG;
        }
        return unchecked.isEmpty() ? DrillVerdict.SOUND : DrillVerdict.UNCHECKED;
    }

    /**
     * Returns whether the test waiters, which the drill queued on one key before the fault, were still waiting after
     * it. Only then is the order of their grants known.
     */
    public boolean isOrderKnown() {
        return !queueAfter.isEmpty();
    }

    /** Returns the grants per second from the first grant until the fault began. */
    public long rateBeforeFault() {
        return rate(grantsPerTenth.stream().limit(faultTenth).dropWhile(grants -> grants == 0));
    }

    /** Returns the grants per second while the fault lasted. */
    public long rateDuringFault() {
        return rate(grantsPerTenth.stream()
                .limit(undoneTenth.orElse(grantsPerTenth.size()))
                .skip(faultTenth + 1L));
    }

    /** Returns the grants per second after the fault, if it was undone. Unlike at the start, new nodes have warmed up by then. */
    public OptionalLong rateAfterFault() {
        return undoneTenth.stream()
                .filter(tenth -> tenth + 1 < grantsPerTenth.size())
                .mapToLong(tenth -> rate(grantsPerTenth.stream().skip(tenth + 1L)))
                .findFirst();
    }

    private static long rate(Stream<Integer> tenths) {
        return Math.round(10 * tenths.mapToInt(Integer::intValue).average().orElse(0));
    }

    /** Returns the longest outage of any single key, or 0 if there are no keys. */
    public double worstKeyOutageMillis() {
        return keyOutageMillis.values().stream().mapToDouble(each -> each).max().orElse(0);
    }

    /** Returns the number of violations of these rules. */
    public long count(Violation.Rule... rules) {
        List<Violation.Rule> wanted = List.of(rules);
        return violations.stream()
                .filter(found -> wanted.contains(found.rule()))
                .count();
    }
}
