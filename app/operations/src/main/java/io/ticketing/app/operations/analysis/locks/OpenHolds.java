package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientRegistry;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The current grants that are known from events, by fencing token. When there are too many, the oldest are evicted. */
public final class OpenHolds {
    private final BoundedMap<Long, Hold> byToken;
    private final ClientRegistry registry;

    /** The tokens of the holds that their key's state has not shown yet, or may no longer show. */
    private final Set<Long> unconfirmed;

    OpenHolds(int limit, ClientRegistry registry) {
        this.byToken = new BoundedMap<>(limit, false);
        this.registry = registry;
        this.unconfirmed = BoundedMap.newSet(limit, false);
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
        doubt(hold.grant().fencingToken());
        return byToken.put(hold.grant().fencingToken(), hold);
    }

    @Nullable
    Hold remove(long fencingToken) {
        unconfirmed.remove(fencingToken);
        return byToken.remove(fencingToken);
    }

    /** Notes that a key's state may not show this hold. */
    void doubt(long fencingToken) {
        unconfirmed.add(fencingToken);
    }

    void doubtAll() {
        unconfirmed.addAll(byToken.keySet());
    }

    /** Returns the holds that these keys do not show, in the order of their tokens. */
    List<Hold> missingFrom(KeyMirror keys) {
        unconfirmed.removeIf(token -> {
            Hold hold = byToken.get(token);
            return hold == null || keys.token(hold.grant().keys().getFirst()) == token;
        });
        return unconfirmed.stream().sorted().map(byToken::get).toList();
    }
}
