package io.ticketing.observer;

/**
 * The kinds of notification that a session reports while it watches a server. Recordings in format 1 store the ordinal,
 * so new constants must be added at the end.
 */
public enum SignalKind {
    CONNECTING,
    CONNECTED,
    REFUSED,
    SILENT,
    HEARD,
    LOST,
    SNAPSHOT,
    DELTA,
    EVENTS,
    FIGURES,
    ROUND_TRIP
}
