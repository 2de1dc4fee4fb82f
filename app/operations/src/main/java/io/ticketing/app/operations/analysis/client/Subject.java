package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;

/** Something that has a timeline: a key, a pattern, an owner id, a connection or a host. */
public sealed interface Subject {
    record OfKey(Key key) implements Subject {}

    /** All keys that match a pattern. */
    record OfPattern(KeyPattern pattern) implements Subject {}

    /** An owner, or a whole {@link OwnerSeries}, which its first owner represents. */
    record OfOwner(long owner) implements Subject {
        public OfOwner {
            owner = OwnerSeries.firstOf(owner);
        }

        public boolean isSeries() {
            return OwnerSeries.isInSeries(owner);
        }
    }

    /**
     * A client's connection.
     *
     * @param number the number that the server gave the connection
     */
    record OfConnection(long number, String address) implements Subject {}

    /** A client's {@linkplain ClientId#hostOf host}. */
    record OfAddress(String host) implements Subject {
        /** Returns whether the address is on this host. A host without a token name includes the clients of all names. */
        public boolean includes(String address) {
            String other = ClientId.hostOf(address);
            return host.equals(other) || host.equals(ClientAddress.withoutName(other));
        }

        /** Returns whether the key's holder is on this host. */
        public boolean holds(ReportedKey key) {
            ObservedHolder holder = key.holder();
            return holder != null && includes(holder.address());
        }
    }
}
