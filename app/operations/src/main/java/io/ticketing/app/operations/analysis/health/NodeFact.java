package io.ticketing.app.operations.analysis.health;

import io.ticketing.app.operations.platform.words.Texts;

/** What a server, a node or a relay reports about itself, in the order in which it is shown. */
public enum NodeFact {
    VERSION,
    UPTIME,
    CERTIFICATE,
    DISK,
    MEMORY,
    HISTORY,
    KEYS,
    WAITERS,
    QUEUE,
    CONNECTIONS,
    PIPELINED;

    /** Returns the fact's name in the user's language. */
    public String title() {
        return Texts.forPackageOf(NodeFact.class).text("fact." + this);
    }
}
