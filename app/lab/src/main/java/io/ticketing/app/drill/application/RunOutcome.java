package io.ticketing.app.drill.application;

import io.ticketing.app.drill.DrillVerdict;
import io.ticketing.app.drill.plan.PlayedFault;

/** The one result of a run that a pipeline acts on. The first constant that applies is the result. */
public enum RunOutcome {
    /** The service or the application did wrong. */
    WRONG,
    /** The application exited by itself with a code other than 0. */
    CRASHED,
    /** The service or the application could not be judged. */
    UNCHECKED,
    /** The application exited with code 0 before all faults had hit it. */
    ENDED_EARLY,
    /** Nothing wrong was found. */
    SOUND;

    public static RunOutcome of(ApplicationRun run) {
        if (run.verdict() == DrillVerdict.WRONG) {
            return WRONG;
        }
        if (run.command().hasFailed()) {
            return CRASHED;
        }
        if (run.verdict() == DrillVerdict.UNCHECKED) {
            return UNCHECKED;
        }
        boolean hasExited = run.command().ending() == CommandResult.Ending.EXITED;
        return hasExited && !run.faults().stream().allMatch(PlayedFault::exercised) ? ENDED_EARLY : SOUND;
    }
}
