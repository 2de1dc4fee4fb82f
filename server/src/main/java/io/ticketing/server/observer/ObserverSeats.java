package io.ticketing.server.observer;

import io.ticketing.server.net.Seats;

/**
 * The limits of an observer port. Peers that have not sent their Hello have seats of their own, so that a peer without
 * the token cannot displace an observer. So have built-in monitors, which then take no seat from a person.
 */
record ObserverSeats(Seats beforeHello, Seats welcomed, Seats builtIn) {
    static final int REGULAR = 32;
    static final int SPARE = 16;
    static final int BEFORE_HELLO = 64;

    /** Each node of the largest cluster may have started its monitor. */
    private static final int BUILT_IN = 5;

    ObserverSeats() {
        this(new Seats(0, BEFORE_HELLO), new Seats(REGULAR, SPARE), new Seats(BUILT_IN, 1));
    }
}
