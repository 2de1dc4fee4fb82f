package io.ticketing.app.operations.analysis;

/** A part of an {@link InsightSnapshot} that can fail without the others. */
public enum Statistic {
    CONTENDED_KEYS,
    BLOCKERS,
    WAIT_GRAPH,
    FAIRNESS,
    HEAT_MAP,
    ACTIVITY,
    TIMELINE,
    PATTERNS,
    CLIENTS,
    QUEUE,
    KEY_FACTS,
    CLIENT_FACTS,
    HOLD_FACTS
}
