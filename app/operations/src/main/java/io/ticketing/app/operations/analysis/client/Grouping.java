package io.ticketing.app.operations.analysis.client;

/** Selects whether statistics are listed per key, per owner id, per connection or per host. */
public enum Grouping {
    KEY,
    OWNER,
    CONNECTION,
    ADDRESS
}
