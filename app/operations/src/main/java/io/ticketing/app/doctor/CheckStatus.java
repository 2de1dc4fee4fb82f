package io.ticketing.app.doctor;

/** What became of a step. */
public enum CheckStatus {
    /** As it should be. */
    PASSED,
    /** It works, and somebody should look at it. */
    WARNED,
    /** It does not work. */
    FAILED,
    /** Not looked at: nobody asked for it, or a step before it failed. */
    SKIPPED
}
