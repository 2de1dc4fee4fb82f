package io.ticketing.app.learn.simulation;

import java.util.OptionalInt;

/**
 * How a client sends a request to the lock service.
 *
 * @param node the slot of the node that it asks; if empty, it asks the newest leader
 */
public record Sending(Route route, OptionalInt node) {
    public static final Sending DIRECT = toLeader(Route.DIRECT);

    public static Sending toLeader(Route route) {
        return new Sending(route, OptionalInt.empty());
    }
}
