package io.ticketing.app.operations.analysis.locks;

import io.ticketing.observer.ReportedEvent;

/** A listener that also reads the events themselves. Few do, and a busy server has too many to offer them to all. */
public interface EventListener extends LockListener {
    /** Called for every event, before the method for the event's kind. */
    void onEvent(ReportedEvent event);
}
