package io.ticketing.app.operations.analysis.client;

import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that statistics and timelines are kept for: a key, an owner id (a number that a client sends with each
 * acquire), a connection or a host.
 */
public sealed interface Subject {
    record OfKey(Key key) implements Subject {}

    /**
     * An owner id: the unsigned 64-bit number that a client sends with an acquire. The published clients use a new id
     * for each acquire, changing only its lower 32 bits. All ids of such a series are represented by one id whose lower
     * 32 bits are 0. See {@code docs/wire.md}.
     */
    record OfOwner(long owner) implements Subject {
        /**
         * Clears the lower 32 bits, so that all owner ids of one client are equal. An id that fits into 32 bits is
         * kept.
         */
        public OfOwner {
            owner = seriesOf(owner);
        }

        /**
         * Returns whether the upper 32 bits of the owner id identify a client. If they are 0, the id is a small number
         * that was chosen by hand.
         */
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
     * @param number the number that the server gave the connection
     */
    record OfConnection(long number, String address) implements Subject {}

    /**
     * A client's machine, identified by the host part of its address. The name of the client's token stays before the
     * host, as in {@code billing@10.0.3.7}, so that clients behind one NAT gateway count as different machines.
     */
    record OfAddress(String host) implements Subject {
        /** Returns whether the address is on this host. A host without a token name includes the clients of all names. */
        public boolean includes(String address) {
            String other = hostOf(address).host();
            return host.equals(other) || host.equals(ClientAddress.withoutName(other));
        }
    }

    /** Returns the address without its port. The name of the client's token is kept. */
    static OfAddress hostOf(String address) {
        int colon = address.lastIndexOf(':');
        return new OfAddress(colon < 0 ? address : address.substring(0, colon));
    }

    /** Returns whether this is a key, an owner id, a connection or a host. */
    default Grouping grouping() {
        return switch (this) {
            case OfKey _ -> Grouping.KEY;
            case OfOwner _ -> Grouping.OWNER;
            case OfConnection _ -> Grouping.CONNECTION;
            case OfAddress _ -> Grouping.ADDRESS;
        };
    }

    /**
     * Returns everything whose statistics a request counts towards: its keys, its owner id and, if they are known, its
     * connection and host.
     */
    static List<Subject> allOf(ReportedEvent request) {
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
