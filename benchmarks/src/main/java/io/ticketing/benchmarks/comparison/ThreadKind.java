package io.ticketing.benchmarks.comparison;

import java.util.Locale;
import java.util.concurrent.ThreadFactory;

/** The threads that call a client. Which kind is faster depends on the client and on the load, so both are measured. */
enum ThreadKind {
    VIRTUAL,
    PLATFORM;

    ThreadFactory factory() {
        return this == VIRTUAL
                ? Thread.ofVirtual().factory()
                : Thread.ofPlatform().daemon().factory();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT) + " threads";
    }
}
