package io.ticketing.app.insight.timeline;

import io.ticketing.observer.ObservedEvent;
import java.util.Optional;

/** The wall clock of the server, as its events tell it, against the local monotonic one. One thread at a time. */
final class ServerClock {
    /** What the two clocks have between them is measured over the network, and off by seconds where a machine is short of time. */
    static final long SET_MILLIS = 60_000;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private Optional<ClockSet> lastSet = Optional.empty();
    private boolean isKnown;
    private long nanos;
    private long wallMillis;

    void see(ObservedEvent event) {
        long byMillis = event.wallMillis() - wallAt(event.atNanos());
        if (isKnown && Math.abs(byMillis) >= SET_MILLIS) {
            lastSet = Optional.of(new ClockSet(event.atNanos(), byMillis));
        }
        isKnown = true;
        nanos = event.atNanos();
        wallMillis = event.wallMillis();
    }

    /** As it goes since the last event; 0 before the first. */
    long wallAt(long atNanos) {
        return wallMillis == 0 ? 0 : wallMillis + (atNanos - nanos) / NANOS_PER_MILLI;
    }

    Optional<ClockSet> lastSet() {
        return lastSet;
    }

    /** What follows is told by another machine's clock. */
    void change() {
        isKnown = false;
        lastSet = Optional.empty();
    }
}
