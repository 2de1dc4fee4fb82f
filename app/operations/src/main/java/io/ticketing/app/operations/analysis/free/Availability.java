package io.ticketing.app.operations.analysis.free;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Collection;
import java.util.Optional;

/**
 * Whether a {@link Selection} is free, or else why not. Instances are immutable.
 *
 * @param keys how many keys are in the way
 * @param example one of them
 */
public record Availability(Kind kind, int keys, Optional<Key> example) {
    public enum Kind {
        FREE,
        /** Nothing is taken as far as a relay sees, which is no proof. */
        FREE_AT_RELAY,
        TAKEN,
        /** The client waits for a key, and so can get it without another request. */
        QUEUED,
        /** The holders of some keys have no known address, and may be the client. */
        UNATTRIBUTED,
        /** Some keys have waiters whose requests were not observed, and who may be the client. */
        UNKNOWN_WAITER,
        /** Nothing is taken, but not for long enough yet. */
        SETTLING,
        GRACE,
        UNOBSERVED,
        EVENTS_LATE,
        OTHER_SERVER,
        /** The table of names has lost the addresses of the service. */
        UNNAMED,
        /** The console has left the server. */
        LEFT
    }

    static Availability of(Kind kind) {
        return new Availability(kind, 0, Optional.empty());
    }

    static Availability of(Kind kind, Collection<Key> inTheWay) {
        return new Availability(
                kind, inTheWay.size(), Optional.of(inTheWay.iterator().next()));
    }

    /** Returns whether there is nothing more to wait for. */
    public boolean isFinal() {
        return kind == Kind.FREE || kind == Kind.FREE_AT_RELAY || kind == Kind.LEFT;
    }

    /** Says it in a sentence or two, in the user's language. */
    public String text() {
        Texts texts = Texts.forPackageOf(Availability.class);
        String first = example.map(KeyText::escaped).orElse("");
        String all = keys > 1 ? texts.text("more", first, Formats.count(keys - 1)) : first;
        return texts.text("kind." + kind, all);
    }
}
