package io.ticketing.app.archive;

import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.Outage;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Optional;

/** Stores an outage in a recording as a lost-connection signal that carries the outage's problem. */
final class StoredOutages {
    private StoredOutages() {}

    /**
     * Returns the two signals that store an outage. A recorder repeats each node's last state at the start of its next
     * file, so the second signal is needed to keep the outage from being repeated there.
     */
    static List<Signal> signals(HostPort node, Outage outage) {
        return List.of(new Signal.Lost(node, outage.what(), 0), new Signal.Connecting(node, 1));
    }

    /** Returns the line for the outage that this entry stores, if any. The line's time is from the console's clock. */
    static Optional<EventLine> line(Recording recording, SignalEntry entry) {
        return entry.signal() instanceof Signal.Lost lost
                ? Outage.of(lost.problem(), recording.wallMillis(entry.atNanos()))
                        .map(EventLine.OfOutage::new)
                : Optional.empty();
    }
}
