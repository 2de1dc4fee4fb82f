package io.ticketing.app.drills.application;

/** The verdict on the user's application in a drill. */
public enum ApplicationVerdict {
    /** The check exited with code 0, and all workers came back. */
    PASSED,
    /** The check exited with another code or, if there is no check, the application did. */
    FAILED,
    /** There is no check, and a client worked past its lease. */
    AT_RISK,
    /** There is no check, and no client worked past its lease. */
    NO_RISK_SEEN,
    /** The check could not be started or did not end in time, or the cluster ended without a leader. */
    UNCHECKED,
    /** The data shows nothing wrong, but the application made a {@link Mistake}, stopped, or missed part of the plan. */
    INCOMPLETE,
    /** No client got a lock, or no fault hit anything. */
    NOT_EXERCISED
}
