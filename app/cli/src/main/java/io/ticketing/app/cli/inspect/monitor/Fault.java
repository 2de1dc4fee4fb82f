package io.ticketing.app.cli.inspect.monitor;

import java.util.Locale;

/** What the monitor can lose. Each loss is shown with its reason, in the log, on the pages and in the metrics. */
enum Fault {
    /** The server's keys and events are not arriving. */
    SIGHT,
    /** The table of names cannot be read, so the teams may be out of date. */
    NAMES,
    /** The lines on standard output reach nobody. */
    OUTPUT,
    /** A check has failed, or the diagnosis has begun afresh, because of an internal error. */
    DIAGNOSIS,
    /** The server does not take what the monitor writes to its journal. The pages do not depend on that. */
    JOURNAL;

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
