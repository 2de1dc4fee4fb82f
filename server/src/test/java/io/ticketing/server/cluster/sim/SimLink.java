package io.ticketing.server.cluster.sim;

import java.util.ArrayDeque;

/** One direction of a network link. Messages sent while it is cut arrive in order after it heals, as with TCP. */
final class SimLink {
    private final ArrayDeque<Runnable> held = new ArrayDeque<>();
    private boolean open = true;

    /** Delivers a message now, or after the link heals. */
    void pass(Runnable arrival) {
        if (open) {
            arrival.run();
        } else {
            held.add(arrival);
        }
    }

    boolean isOpen() {
        return open;
    }

    void cut() {
        open = false;
    }

    void heal() {
        open = true;
        while (open && !held.isEmpty()) {
            held.remove().run();
        }
    }
}
