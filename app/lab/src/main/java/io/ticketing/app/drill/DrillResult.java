package io.ticketing.app.drill;

import io.ticketing.history.Violation;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * What a drill measured. Durations are in milliseconds, as clients on this machine saw it. Stored as part of a {@link DrillRecord}.
 *
 * @param outageMillis the longest time without any grant that began before the fault was undone
 * @param undoneOutageMillis the longest time without any grant from that moment on; 0 where it is not undone
 * @param keyOutageMillis the longest time from the fault on without a grant of each key
 * @param lockedKeys how many keys stayed locked for a whole lease while the cluster served others; empty if the outage was too
 *     long to tell, and in results of earlier releases
 * @param newLeaderMillis from the fault to another leader's word; empty if there was none
 * @param firstGrantMillis from the fault to the end of the outage; empty if nothing was granted after it
 * @param acquires how many ended how
 * @param releases how many ended how
 * @param queueBefore owners that waited for one key, in the order in which they asked
 * @param queueAfter the same in the order in which they were granted it after the fault; empty if that is not known
 * @param operations that were checked
 * @param violations of what a lock service promises; empty if all is right
 * @param unchecked why the check gave up; empty if it did not
 * @param grantsPerTenth grants in each tenth of a second since the start
 * @param faultTenth the tenth in which the fault began
 * @param undoneTenth the tenth in which it was undone, if it was
 */
public record DrillResult(
        Injection injection,
        double outageMillis,
        double undoneOutageMillis,
        Map<String, Double> keyOutageMillis,
        OptionalInt lockedKeys,
        OptionalLong newLeaderMillis,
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
    /** Whether something was wrong, as far as it was looked at. */
    public Soundness soundness() {
        if (!violations.isEmpty()) {
            return Soundness.WRONG;
        }
        return unchecked.isEmpty() ? Soundness.SOUND : Soundness.UNCHECKED;
    }

    /** Whether the queue lasted from before the fault until it was let in. */
    public boolean isOrderKnown() {
        return !queueAfter.isEmpty();
    }

    /** The longest outage of any one key; 0 without keys. */
    public double worstKeyOutageMillis() {
        return keyOutageMillis.values().stream().mapToDouble(each -> each).max().orElse(0);
    }

    /** How many violations there are of these rules. */
    public long count(Violation.Rule... rules) {
        List<Violation.Rule> wanted = List.of(rules);
        return violations.stream()
                .filter(found -> wanted.contains(found.rule()))
                .count();
    }
}
