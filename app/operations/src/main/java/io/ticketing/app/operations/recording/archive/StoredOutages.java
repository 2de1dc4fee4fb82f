package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Optional;

/** Stores an outage in an archive file, as a "connection lost" entry that carries the outage's description. */
final class StoredOutages {
    private StoredOutages() {}

    /**
     * Returns the two file entries that store an outage: "connection lost" and "connecting". Each new archive file
     * starts by repeating every node's last connection state, so the second entry keeps the outage from being repeated
     * there.
     */
    static List<Signal> signals(HostPort node, Outage outage) {
        return List.of(new Signal.Lost(node, outage.what(), 0), new Signal.Connecting(node, 1));
    }

    /**
     * Returns the line of the event list for the outage that this file entry stores, if any. The line's time is from
     * the console's clock.
     */
    static Optional<EventLine> line(Recording recording, SignalEntry entry) {
        return entry.signal() instanceof Signal.Lost lost
                ? Outage.of(lost.problem(), recording.clockReading(entry.atNanos()))
                        .map(EventLine.OfOutage::new)
                : Optional.empty();
    }
}
