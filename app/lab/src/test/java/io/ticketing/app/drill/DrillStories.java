package io.ticketing.app.drill;

import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import io.ticketing.history.Request;
import io.ticketing.history.Violation;
import io.ticketing.observer.proto.Role;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Drills that are made up, for tests of what shows them. */
public final class DrillStories {
    /** When the fault began, in tenths of a second. */
    public static final int FAULT_TENTH = 30;

    private static final int SERVED_AGAIN_TENTH = 40;
    private static final int UNDONE_TENTH = 110;
    private static final int LAST_TENTH = 150;

    private DrillStories() {}

    /** This far, one tenth of a second after another; a killed leader is silent from the fault on. */
    public static List<DrillMoment> moments(int tenths) {
        List<DrillMoment> moments = new ArrayList<>();
        long grants = 0;
        for (int tenth = 0; tenth < tenths; tenth++) {
            grants += grantsIn(tenth);
            moments.add(moment(tenth, grants));
        }
        return moments;
    }

    private static int grantsIn(int tenth) {
        boolean served = tenth < FAULT_TENTH || tenth >= SERVED_AGAIN_TENTH;
        return served ? 40 + tenth * 7 % 23 : 0;
    }

    private static DrillMoment moment(int tenth, long grants) {
        long now = tenth * 100L;
        boolean broken = tenth >= FAULT_TENTH;
        boolean led = tenth >= SERVED_AGAIN_TENTH - 1;
        DrillPhase phase = tenth >= UNDONE_TENTH ? DrillPhase.UNDONE : broken ? DrillPhase.FAULT : DrillPhase.LOAD;
        return new DrillMoment(
                phase,
                now,
                grants,
                broken ? OptionalLong.of(FAULT_TENTH * 100L) : OptionalLong.empty(),
                tenth >= UNDONE_TENTH ? OptionalLong.of(UNDONE_TENTH * 100L) : OptionalLong.empty(),
                led ? OptionalLong.of((SERVED_AGAIN_TENTH - 1) * 100L) : OptionalLong.empty(),
                nodes(now, broken, led));
    }

    private static List<NodePart> nodes(long nowMillis, boolean broken, boolean led) {
        return List.of(
                new NodePart(0, Role.ROLE_LEADER, 4, broken ? nowMillis - FAULT_TENTH * 100L : 20),
                new NodePart(
                        1, led ? Role.ROLE_LEADER : broken ? Role.ROLE_CANDIDATE : Role.ROLE_FOLLOWER, led ? 5 : 4, 30),
                new NodePart(2, Role.ROLE_FOLLOWER, led ? 5 : 4, 10));
    }

    /** A kill after which nothing was wrong. */
    public static DrillResult sound() {
        return result(List.of(), "");
    }

    /** One that went on for longer than can be checked. */
    public static DrillResult unchecked() {
        return result(List.of(), "31415 later operations were not kept, so nothing can be said of them.");
    }

    /** One after which a key was held twice. */
    public static DrillResult wrong() {
        Operation first = held(1, "worker 3", 1_000_000, 4_000_000, 811);
        Operation second = held(2, "worker 7", 5_000_000, 9_000_000, 812);
        return result(
                List.of(new Violation(
                        Violation.Rule.TWO_HOLDERS,
                        "drill-3 was granted with token 812 while the lease of token 811 ran and nobody had released it.",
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
        List<Integer> grants = new ArrayList<>();
        for (int tenth = 0; tenth < LAST_TENTH; tenth++) {
            grants.add(grantsIn(tenth));
        }
        List<String> queue = List.of("owner 1", "owner 2", "owner 3", "owner 4", "owner 5");
        return new DrillResult(
                new Injection(Fault.SIGKILL, 0, FAULT_TENTH * 100_000_000L),
                1_012,
                31,
                Map.of("drill-0", 1_180.0, "drill-1", 3_340.0),
                OptionalLong.of(930),
                OptionalLong.of(1_004),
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
