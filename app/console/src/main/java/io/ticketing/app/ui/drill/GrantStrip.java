package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Grants in each tenth of a second, and when what happened. Immutable, of a bounded length.
 *
 * @param grants by tenth
 * @param fault the tenth in which it began
 * @param leader the tenth in which another node first said that it leads
 * @param grant the tenth of the first grant after the outage
 * @param undone the tenth in which the fault was undone
 */
record GrantStrip(List<Integer> grants, OptionalInt fault, OptionalInt leader, OptionalInt grant, OptionalInt undone) {
    static final GrantStrip EMPTY = new GrantStrip(
            List.of(), OptionalInt.empty(), OptionalInt.empty(), OptionalInt.empty(), OptionalInt.empty());

    /** Twenty minutes; what is longer stops growing. */
    static final int MOST_TENTHS = 12_000;

    private static final int TENTH_MILLIS = 100;

    GrantStrip {
        grants = List.copyOf(grants);
    }

    /** How many came in the fullest tenth; at least 1. */
    int most() {
        return grants.isEmpty() ? 1 : Math.max(1, Collections.max(grants));
    }

    /** With what came since: tenths that nobody looked at had nothing. */
    GrantStrip with(DrillMoment moment, long grantsBefore) {
        List<Integer> next = new ArrayList<>(grants);
        int tenth = tenthOf(moment.nowMillis());
        while (next.size() <= tenth) {
            next.add(0);
        }
        int last = next.size() - 1;
        next.set(last, next.get(last) + (int) Math.min(1_000_000, moment.grants() - grantsBefore));
        OptionalInt began = tenth(moment.faultMillis());
        return new GrantStrip(
                next, began, tenth(moment.newLeaderMillis()), firstGrant(next, began), tenth(moment.undoneMillis()));
    }

    private static OptionalInt tenth(OptionalLong millis) {
        return millis.isPresent() ? OptionalInt.of(tenthOf(millis.getAsLong())) : OptionalInt.empty();
    }

    private static int tenthOf(long millis) {
        return (int) Math.min(millis / TENTH_MILLIS, MOST_TENTHS - 1);
    }

    /** As it looks while nobody has measured yet: the first tenth with a grant after one without. */
    private static OptionalInt firstGrant(List<Integer> grants, OptionalInt fault) {
        int at = fault.orElse(grants.size()) + 1;
        while (at < grants.size() && grants.get(at) > 0) {
            at++;
        }
        while (at < grants.size() && grants.get(at) == 0) {
            at++;
        }
        return at < grants.size() ? OptionalInt.of(at) : OptionalInt.empty();
    }

    /** As it was measured. */
    static GrantStrip of(DrillResult result) {
        return new GrantStrip(
                result.grantsPerTenth(),
                OptionalInt.of(result.faultTenth()),
                after(result, result.newLeaderMillis()),
                after(result, result.firstGrantMillis()),
                result.undoneTenth());
    }

    private static OptionalInt after(DrillResult result, OptionalLong millis) {
        return millis.isPresent()
                ? OptionalInt.of(result.faultTenth() + tenthOf(millis.getAsLong()))
                : OptionalInt.empty();
    }
}
