package io.ticketing.app.drill;

import java.util.Optional;

/** Hears how a drill goes that was ordered. Called by one thread at a time, none of them the caller's. */
public interface DrillListener {
    /** This far. */
    void at(DrillMoment moment);

    /** The drill waits until it sees this done, or gets {@link Drills#sign}; empty when it waits no more. */
    void asks(Optional<DrillStep> step);

    /** It is over; nothing more is told. */
    void ended(DrillEnd end);
}
