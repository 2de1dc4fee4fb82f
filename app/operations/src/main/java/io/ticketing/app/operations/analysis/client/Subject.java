package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.OwnerSeries;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;

/** Something that has details or a timeline: a key, a pattern, an owner id, a connection, a host or a name of clients. */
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

    /** A client that can be restarted. {@link ClientScope} says which addresses belong to it. */
    sealed interface OfClient extends Subject {
        /** Reads a whole address as its host, and any other text as a name. */
        static OfClient of(String typed) {
            return WholeAddress.of(typed)
                    .<OfClient>map(address -> new OfAddress(address.host()))
                    .orElseGet(() -> new OfName(typed.strip()));
        }

        /** Returns the text that {@link #of} reads. */
        default String text() {
            return switch (this) {
                case OfAddress(String host) -> host;
                case OfName(String name) -> name;
            };
        }
    }

    /** A service of the table of names or the name of a client token, on all its hosts. It has no timeline. */
    record OfName(String name) implements OfClient {}

    /** A client's {@linkplain ClientId#hostOf host}. */
    record OfAddress(String host) implements OfClient {
        /** Returns whether the address is on this host. A host without a token name includes the clients of all names. */
        public boolean includes(String address) {
            return includesHost(ClientId.hostOf(address));
        }

        boolean includesHost(String other) {
            return host.equals(other) || host.equals(ClientAddress.withoutName(other));
        }

        /** Returns whether the key's holder is on this host. */
        public boolean holds(ReportedKey key) {
            ObservedHolder holder = key.holder();
            return holder != null && includes(holder.address());
        }
    }
}
