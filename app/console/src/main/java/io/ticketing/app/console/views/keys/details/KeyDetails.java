package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the selected key.
 *
 * @param state the last observed state, or null if the server does not have the key
 * @param lastEvents the key's latest events, newest first
 */
public record KeyDetails(Key key, @Nullable ReportedKey state, KeyStatus status, List<EventLine> lastEvents) {
    @Nullable
    ObservedHolder holder() {
        return state == null ? null : state.holder();
    }
}
