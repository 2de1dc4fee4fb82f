package io.ticketing.app.insight.locks;

import io.ticketing.app.insight.client.Client;
import io.ticketing.app.insight.client.Clients;
import io.ticketing.app.state.BoundedMap;
import io.ticketing.observer.ObservedHolder;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** The grants that stand, by fencing token, as far as events have told. The oldest give way when there are too many. */
public final class Holds {
    private final BoundedMap<Long, Hold> byToken;
    private final Clients clients;

    Holds(int limit, Clients clients) {
        this.byToken = new BoundedMap<>(limit, false);
        this.clients = clients;
    }

    /** Returns the hold with this token, or null if its grant was not seen. */
    public @Nullable Hold get(long fencingToken) {
        return byToken.get(fencingToken);
    }

    /** Returns the client that holds a key. The grant is better evidence than the state, because a new leader knows no addresses. */
    public Client clientOf(ObservedHolder holder) {
        Hold hold = byToken.get(holder.fencingToken());
        return hold != null && hold.grant().owner() == holder.owner()
                ? hold.client()
                : clients.of(holder.address(), holder.connection(), holder.owner());
    }

    /** Returns a view of all holds, the oldest first. */
    public Collection<Hold> all() {
        return Collections.unmodifiableCollection(byToken.values());
    }

    /** Returns how many holds were given up for lack of room. */
    public long leftOut() {
        return byToken.dropped();
    }

    /** Returns the hold that had the same token before, if there was one. */
    @Nullable
    Hold put(Hold hold) {
        return byToken.put(hold.grant().fencingToken(), hold);
    }

    @Nullable
    Hold remove(long fencingToken) {
        return byToken.remove(fencingToken);
    }
}
