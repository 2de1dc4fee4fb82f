package io.ticketing.app.insight;

/** Of what figures are kept. */
public enum Grouping {
    KEY,
    OWNER,
    CONNECTION,
    ADDRESS
}
