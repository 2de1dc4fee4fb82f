package io.ticketing.recording;

import io.ticketing.observer.ObserverSignal;
import io.ticketing.protocol.HostPort;

/**
 * What one observer session reported.
 *
 * @param atNanos by the recorder's monotonic clock, as are all instants in the signal
 * @param node the observer address of the session
 */
public record RecordedSignal(long atNanos, HostPort node, ObserverSignal signal) {
    /** Whether something happened that an event tells of, or that was missed. */
    public boolean tellsEvents() {
        return signal instanceof ObserverSignal.Events batch && (!batch.events().isEmpty() || batch.missed() > 0);
    }
}
