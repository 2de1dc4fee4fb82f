package io.ticketing.app.operations.support.doctor;

/** The outcome of a check. */
public enum CheckStatus {
    /** The check found no problem. */
    PASSED,
    /** The server can be used, but something needs attention. */
    WARNED,
    /** The check found a problem that prevents normal use. */
    FAILED,
    /** The check was not run, because it was not requested, its subject is not set up, or an earlier check failed. */
    SKIPPED
}
