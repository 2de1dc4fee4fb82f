package io.ticketing.app.cli.inspect.monitor;

import java.util.Locale;

/** What has happened to a finding or an incident. */
enum Change {
    BEGAN,
    CHANGED,
    ENDED;

    String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
