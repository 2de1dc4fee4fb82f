package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventLine;
import java.util.List;

/** Lets tests of other packages read every line that a model keeps, whatever its filter. */
public final class KeptEvents {
    private KeptEvents() {}

    public static List<EventLine> of(EventsViewModel model) {
        return model.recent().all();
    }
}
