package io.ticketing.app.drills.application;

import io.ticketing.app.drills.results.DrillVerdict;

/** The one result of a run that a pipeline acts on. The first constant that applies is the result. */
public enum RunOutcome {
    /** The service or the application did wrong. */
    WRONG,
    /** The application exited by itself with a code other than 0. */
    CRASHED,
    /** The application exited with code 0 before all faults had hit it. */
    ENDED_EARLY,
    /** The service or the application could not be judged. */
    UNCHECKED,
    /** Nothing wrong was found. */
    SOUND;

    public static RunOutcome of(ApplicationRun run) {
        if (run.verdict() == DrillVerdict.WRONG) {
            return WRONG;
        }
        if (run.command().hasFailed()) {
            return CRASHED;
        }
        if (run.applicationVerdict() == ApplicationVerdict.INCOMPLETE && run.hasEndedEarly()) {
            return ENDED_EARLY;
        }
        return run.verdict() == DrillVerdict.UNCHECKED ? UNCHECKED : SOUND;
    }
}
