package io.ticketing.recording;

import io.ticketing.observer.ObserverSignal;
import io.ticketing.protocol.HostPort;

/**
 * One entry of a recording in format 1: a signal that an observer session reported.
 *
 * @param atNanos when the signal was reported, by the recorder's monotonic clock, like all instants in the signal
 * @param node the observer address of the node
 */
public record RecordedSignal(long atNanos, HostPort node, ObserverSignal signal) {
    /** Returns whether the signal has events, or reports that some were missed. */
    public boolean tellsEvents() {
        return signal instanceof ObserverSignal.Events batch && (!batch.events().isEmpty() || batch.missed() > 0);
    }
}
