package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.history.Violation;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Provides made-up drill results for tests of the code that displays them. */
public final class DrillStories {
    /** When the fault began, in tenths of a second. */
    public static final int FAULT_TENTH = 30;

    private static final int UNDONE_TENTH = 110;
    private static final int LAST_TENTH = 150;

    private DrillStories() {}

    private static int grantsIn(int tenth, int outageMillis) {
        boolean served = tenth < FAULT_TENTH || tenth >= FAULT_TENTH + outageMillis / 100;
        return served ? 40 + tenth * 7 % 23 : 0;
    }

    /** Returns the stored record of a leader kill on the local cluster, with an outage of this length. */
    public static DrillRecord storedRecord(long wallMillis, long faultNanos, int outageMillis) {
        return storedRecord(wallMillis, result(List.of(), "", faultNanos, outageMillis));
    }

    /** Wraps any result in the record that would be stored for a drill on the local cluster. */
    public static DrillRecord storedRecord(long wallMillis, DrillResult result) {
        return new DrillRecord(
                wallMillis, "0.1.0", DrillRecord.Setup.of(LocalLab.NAME, 3, SteadyLoad.PLAN), false, result);
    }

    /** Returns the result of a leader kill without violations. */
    public static DrillResult withoutViolations() {
        return result(List.of(), "");
    }

    /** Returns the result of a drill that had too many operations to check them all. */
    public static DrillResult unchecked() {
        return result(List.of(), "31415 later operations were not recorded and could not be checked.");
    }

    /** Returns the result of a drill in which a key had two holders. */
    public static DrillResult withViolation() {
        Operation first = held(1, "worker 3", 1_000_000, 4_000_000, 811);
        Operation second = held(2, "worker 7", 5_000_000, 9_000_000, 812);
        return result(
                List.of(new Violation(
                        Violation.Rule.TWO_HOLDERS,
                        Problem.of("check.holders", 812, "drill-3", 811),
                        List.of(first, second))),
                "");
    }

    private static Operation held(long id, String worker, long callNanos, long returnNanos, long token) {
        return new Operation(
                id,
                worker,
                new Request.Acquire(KeySet.of(Key.of("drill-3")), id, 10_000_000_000L, 3_000_000_000L),
                callNanos,
                returnNanos,
                new Outcome.Granted(token));
    }

    private static DrillResult result(List<Violation> violations, String unchecked) {
        return result(violations, unchecked, 0, 1_012);
    }

    private static DrillResult result(List<Violation> violations, String unchecked, long faultNanos, int outageMillis) {
        List<Integer> grants = new ArrayList<>();
        for (int tenth = 0; tenth < LAST_TENTH; tenth++) {
            grants.add(grantsIn(tenth, outageMillis));
        }
        List<String> queue = List.of("owner 1", "owner 2", "owner 3", "owner 4", "owner 5");
        return new DrillResult(
                new Injection(Fault.SIGKILL, 0, faultNanos),
                List.of(),
                outageMillis,
                31,
                OptionalLong.empty(),
                Map.of("drill-0", 1_180.0, "drill-1", 3_340.0),
                OptionalInt.of(1),
                OptionalLong.of(outageMillis - 82),
                OptionalInt.of(1),
                OptionalLong.of(outageMillis - 8),
                Map.of("granted", 6_120L),
                Map.of("released", 6_104L),
                queue,
                queue,
                12_240,
                violations,
                unchecked.isEmpty() ? Optional.empty() : Optional.of(Problem.verbatim(unchecked)),
                grants,
                FAULT_TENTH,
                OptionalInt.of(UNDONE_TENTH));
    }
}
