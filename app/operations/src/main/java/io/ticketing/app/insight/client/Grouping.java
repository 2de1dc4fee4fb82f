package io.ticketing.app.insight.client;

/** Of what figures are kept. */
public enum Grouping {
    KEY,
    OWNER,
    CONNECTION,
    ADDRESS
}
