package io.ticketing.app.archive;

import io.ticketing.app.recording.Recording;
import io.ticketing.app.state.Outage;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.util.List;
import java.util.Optional;

/** Keeps an outage in a recording's own format, as a lost connection with the outage's problem. */
final class StoredOutages {
    private StoredOutages() {}

    /** A recording repeats each node's last state in its next file. The second signal keeps the outage from being that state. */
    static List<Signal> signals(HostPort node, Outage outage) {
        return List.of(new Signal.Lost(node, outage.what(), 0), new Signal.Connecting(node, 1));
    }

    /** The line of the outage that this entry holds, if it holds one. It is dated by the console's clock. */
    static Optional<EventLine> line(Recording recording, SignalEntry entry) {
        return entry.signal() instanceof Signal.Lost lost
                ? Outage.of(lost.problem(), recording.wallMillis(entry.atNanos()))
                        .map(EventLine.OfOutage::new)
                : Optional.empty();
    }
}
