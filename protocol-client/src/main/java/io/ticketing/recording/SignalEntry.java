package io.ticketing.recording;

import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;

/**
 * One entry of a recording: a signal, the node that it is about, and its time.
 *
 * @param atNanos when the signal was reported, by the recorder's monotonic clock, like all instants in the signal
 * @param node the observer address of the node
 */
public record SignalEntry(long atNanos, HostPort node, Signal signal) {
    /** Returns whether the signal has events, or says that some were missed. */
    public boolean hasEvents() {
        return signal instanceof Signal.Events batch && (!batch.events().isEmpty() || batch.missed() > 0);
    }
}
