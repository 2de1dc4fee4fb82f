package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillMoment;
import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.drill.DrillResult;
import io.ticketing.problem.Problem;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * All that the view shows of drills. Immutable.
 *
 * @param order the drill that runs or ran last
 * @param moment how far it is, if it ever got anywhere
 * @param asked the node that leads, while the drill waits for the operator
 * @param result of the one that ran last, if it came to one
 * @param problem why it could not be run, or empty
 * @param note what became of saving, or empty
 */
record DrillShown(
        Stage stage,
        Optional<DrillOrder> order,
        Optional<DrillMoment> moment,
        GrantStrip strip,
        OptionalInt asked,
        Optional<DrillResult> result,
        Optional<Problem> problem,
        String note) {
    static final DrillShown NOTHING = new DrillShown(
            Stage.IDLE,
            Optional.empty(),
            Optional.empty(),
            GrantStrip.EMPTY,
            OptionalInt.empty(),
            Optional.empty(),
            Optional.empty(),
            "");

    /** How it stands. */
    enum Stage {
        IDLE,
        RUNNING,
        STOPPING,
        STOPPED,
        FAILED,
        DONE
    }

    /** Whether a drill runs. */
    boolean isRunning() {
        return stage == Stage.RUNNING || stage == Stage.STOPPING;
    }

    static DrillShown begun(DrillOrder order) {
        return new DrillShown(
                Stage.RUNNING,
                Optional.of(order),
                Optional.empty(),
                GrantStrip.EMPTY,
                OptionalInt.empty(),
                Optional.empty(),
                Optional.empty(),
                "");
    }

    DrillShown with(DrillMoment next) {
        long before = moment.map(DrillMoment::grants).orElse(0L);
        return new DrillShown(stage, order, Optional.of(next), strip.with(next, before), asked, result, problem, note);
    }

    DrillShown asking(OptionalInt leaderSlot) {
        return new DrillShown(stage, order, moment, strip, leaderSlot, result, problem, note);
    }

    DrillShown at(Stage next, Optional<Problem> why) {
        return new DrillShown(next, order, moment, strip, OptionalInt.empty(), result, why, note);
    }

    DrillShown done(DrillResult came) {
        return new DrillShown(
                Stage.DONE,
                order,
                moment,
                GrantStrip.of(came),
                OptionalInt.empty(),
                Optional.of(came),
                Optional.empty(),
                "");
    }

    DrillShown noting(String sentence) {
        return new DrillShown(stage, order, moment, strip, asked, result, problem, sentence);
    }
}
