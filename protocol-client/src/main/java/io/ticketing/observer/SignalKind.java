package io.ticketing.observer;

/** The kinds of signals, by the byte that stands for them in a file: only add at the end. */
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
