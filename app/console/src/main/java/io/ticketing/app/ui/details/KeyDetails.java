package io.ticketing.app.ui.details;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.table.KeyStatus;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known of the selected key.
 *
 * @param state as last observed; null when the server has dropped it
 * @param lastEvents newest first
 */
public record KeyDetails(Key key, @Nullable ObservedKey state, KeyStatus status, List<EventLine> lastEvents) {}
