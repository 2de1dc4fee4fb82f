package io.ticketing.app.operations.analysis.findings.generator;

/** How often an observer learns what has changed. */
public enum Sampling {
    /** Samples as a connected console does: statistics, then keys, then events, each after a varying network delay. */
    LIVE(0.04),
    /** Samples as a server does for its own stored history: events, then statistics, then keys. */
    HISTORY(0.5);

    final double everySeconds;

    Sampling(double everySeconds) {
        this.everySeconds = everySeconds;
    }
}
