package io.ticketing.app.operations.settings.names;

import java.util.Locale;

/** What an application uses a key for. The same events are normal for one use and trouble for another. */
public enum KeyUse {
    /** The key is taken, worked under and released. Short waits are normal. */
    MUTEX,
    /** The key is tried without waiting, and the winner releases it or lets a short lease end. Refusals are normal. */
    JOB,
    /** The key is held for most of its lease while a steady few wait or poll. Endless waits are normal. */
    LEADER,
    /** Ever new keys are taken without waiting and never released, as for duplicate protection or a cool-down. */
    MARKER;

    /** Returns the name that files and scripts contain, such as {@code marker}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
