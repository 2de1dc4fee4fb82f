package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** The current grants that are known from events, by fencing token. When there are too many, the oldest are evicted. */
public final class OpenHolds {
    private final BoundedMap<Long, Hold> byToken;
    private final ClientRegistry registry;

    OpenHolds(int limit, ClientRegistry registry) {
        this.byToken = new BoundedMap<>(limit, false);
        this.registry = registry;
    }

    /** Returns the hold with this token, or null if its grant was not seen. */
    public @Nullable Hold get(long fencingToken) {
        return byToken.get(fencingToken);
    }

    /**
     * Returns the client that a holder belongs to. The grant's event is preferred to the holder's reported address,
     * which can be missing for a lock that is stored in an older format.
     */
    public Client clientOf(ObservedHolder holder) {
        Hold hold = byToken.get(holder.fencingToken());
        return hold != null && hold.grant().owner() == holder.owner()
                ? hold.client()
                : registry.of(ClientId.of(holder));
    }

    /** Returns a view of all holds, oldest first. */
    public Collection<Hold> all() {
        return Collections.unmodifiableCollection(byToken.values());
    }

    /** Returns how many holds were evicted because of the size limit. */
    public long leftOut() {
        return byToken.dropped();
    }

    /** Adds a hold and returns the previous hold with the same token, or null if there was none. */
    @Nullable
    Hold put(Hold hold) {
        return byToken.put(hold.grant().fencingToken(), hold);
    }

    @Nullable
    Hold remove(long fencingToken) {
        return byToken.remove(fencingToken);
    }
}
