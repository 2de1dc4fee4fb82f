package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;

/** Creates the changes to keys and events that an update of the console's state would report. */
final class TestChanges {
    private TestChanges() {}

    static Changes events(List<ReportedEvent> events) {
        return new Changes(false, false, List.of(), List.of(), events, 0, "");
    }

    static Changes events(long missed, List<ReportedEvent> events) {
        return new Changes(false, false, List.of(), List.of(), events, missed, "");
    }

    static Changes snapshot(ReportedKey... keys) {
        return new Changes(true, false, List.of(keys), List.of(), List.of(), 0, "");
    }

    static Changes delta(ReportedKey... keys) {
        return new Changes(false, false, List.of(keys), List.of(), List.of(), 0, "");
    }

    static Changes gone(String... keys) {
        return new Changes(
                false, false, List.of(), Arrays.stream(keys).map(Key::of).toList(), List.of(), 0, "");
    }

    static Changes newServer() {
        return new Changes(true, true, List.of(), List.of(), List.of(), 0, "");
    }
}
