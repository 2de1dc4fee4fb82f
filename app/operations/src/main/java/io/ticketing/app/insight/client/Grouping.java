package io.ticketing.app.insight.client;

/** The kind of subject by which statistics are grouped. */
public enum Grouping {
    KEY,
    OWNER,
    CONNECTION,
    ADDRESS
}
