package io.ticketing.app.doctor;

import io.ticketing.observer.proto.Welcome;

/** How an observer port received us. */
sealed interface Greeting {
    /** It lets us look. */
    record Welcomed(Welcome welcome) implements Greeting {}

    /** It does not; the sentence says why. */
    record TurnedAway(String sentence) implements Greeting {}
}
