package io.ticketing.server.replica;

import io.ticketing.server.lock.Grantee;
import io.ticketing.server.lock.InitialHolder;
import java.util.HashMap;
import java.util.Map;

/** Lets the grants of one client share one {@link Grantee}, because there may be a million. It is not thread-safe. */
final class SharedGrantees {
    private static final int MAX_CLIENTS = 16_384;

    private final Map<Grantee, Grantee> recent = new HashMap<>();

    /** Returns an equal holder that refers to the shared instance of its client. */
    InitialHolder shared(InitialHolder held) {
        Grantee grantee = held.grantee();
        if (grantee == null) {
            return held;
        }
        if (recent.size() >= MAX_CLIENTS) {
            recent.clear();
        }
        Grantee known = recent.putIfAbsent(grantee, grantee);
        return known == null ? held : held.withGrantee(known);
    }
}
