package io.ticketing.recording;

import io.ticketing.observer.ObserverSignal;
import io.ticketing.protocol.HostPort;

/**
 * One entry of a recording in format 1: a signal, with its node and its time.
 *
 * @param atNanos when the signal was reported, by the recorder's monotonic clock, like all instants in the signal
 * @param node the address of the node's observer port
 */
public record RecordedSignal(long atNanos, HostPort node, ObserverSignal signal) {
    /** Returns whether this entry contains lock events, or reports that some were missed. */
    public boolean tellsEvents() {
        return signal instanceof ObserverSignal.Events batch && (!batch.events().isEmpty() || batch.missed() > 0);
    }
}
