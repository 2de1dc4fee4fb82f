package io.ticketing.app.diagnosis.generator;

/** How often an observer learns what has changed. */
enum Sampling {
    /** As a console that is connected: figures, then keys, then events, each after a varying delay in the network. */
    LIVE(0.04),
    /** As a server writes its history: events, then figures, then keys. */
    HISTORY(0.5);

    final double everySeconds;

    Sampling(double everySeconds) {
        this.everySeconds = everySeconds;
    }
}
