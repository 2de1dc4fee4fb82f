package io.ticketing.recording;

import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;

/**
 * One entry of a recording: a signal, with its node and its time.
 *
 * @param atNanos when the signal was reported, by the recorder's monotonic clock, like all instants in the signal
 * @param node the address of the node's observer port
 */
public record SignalEntry(long atNanos, HostPort node, Signal signal) {
    /** Returns whether this entry contains lock events, or reports that some were missed. */
    public boolean hasEvents() {
        return signal instanceof Signal.Events batch && (!batch.events().isEmpty() || batch.missed() > 0);
    }
}
