package io.ticketing.app.insight;

import io.ticketing.protocol.Key;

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
}
