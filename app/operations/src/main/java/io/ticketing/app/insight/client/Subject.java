package io.ticketing.app.insight.client;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;

/** A key, or somebody who asks for keys. */
public sealed interface Subject {
    /** A key. */
    record OfKey(Key key) implements Subject {}

    /**
     * An owner, unsigned, as the protocol gives it. Published clients take a new one for each acquire, of which a counter
     * changes the lower half; all of one client are one here, with a lower half of 0. Source: {@code docs/wire.md}.
     */
    record OfOwner(long owner) implements Subject {
        /** The one that this owner belongs to. */
        public OfOwner {
            owner = seriesOf(owner);
        }

        /** Whether the upper half tells a client; otherwise somebody chose a small number by hand. */
        public boolean isSeries() {
            return owner >>> Integer.SIZE != 0;
        }

        private static long seriesOf(long owner) {
            long upperHalf = owner >>> Integer.SIZE;
            return upperHalf == 0 ? owner : upperHalf << Integer.SIZE;
        }
    }

    /**
     * A client's connection.
     *
     * @param number the server's
     */
    record OfConnection(long number, String address) implements Subject {}

    /** A client's machine, by the host of its address. */
    record OfAddress(String host) implements Subject {}

    /** The host of {@code host:port}. */
    static OfAddress hostOf(String address) {
        int colon = address.lastIndexOf(':');
        return new OfAddress(colon < 0 ? address : address.substring(0, colon));
    }

    /** Which kind it is. */
    default Grouping grouping() {
        return switch (this) {
            case OfKey _ -> Grouping.KEY;
            case OfOwner _ -> Grouping.OWNER;
            case OfConnection _ -> Grouping.CONNECTION;
            case OfAddress _ -> Grouping.ADDRESS;
        };
    }

    /** All that a request counts for: its keys, its owner and, where they are known, its connection and machine. */
    static List<Subject> allOf(ObservedEvent request) {
        List<Subject> all = new ArrayList<>();
        request.keys().forEach(key -> all.add(new OfKey(key)));
        all.add(new OfOwner(request.owner()));
        if (!request.address().isEmpty()) {
            all.add(new OfConnection(request.connection(), request.address()));
            all.add(hostOf(request.address()));
        }
        return all;
    }
}
