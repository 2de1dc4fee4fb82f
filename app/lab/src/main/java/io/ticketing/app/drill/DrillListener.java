package io.ticketing.app.drill;

/** Hears how a drill goes that was ordered. Called by one thread at a time, none of them the caller's. */
public interface DrillListener {
    /** This far. */
    void at(DrillMoment moment);

    /** The drill waits for {@link Drills#sign}: to do it, or for somebody who has done it. This node leads. */
    void asks(int leaderSlot);

    /** It is over; nothing more is told. */
    void ended(DrillEnd end);
}
