package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Remembers the holds that were lost most recently, and when their keys were granted again. */
final class LostHolds {
    private final Map<Long, LostHold> byToken;
    private final Map<Key, LostHold> notTakenOver;

    LostHolds(int limit) {
        byToken = new BoundedMap<>(limit, false);
        notTakenOver = new BoundedMap<>(limit, false);
    }

    void add(LostHold lost) {
        byToken.put(lost.span().fencingToken(), lost);
        if (!lost.isTakenOver()) {
            lost.span().keys().forEach(key -> notTakenOver.put(key, lost));
        }
    }

    void granted(ReportedEvent grant) {
        for (Key key : grant.keys()) {
            LostHold lost = notTakenOver.remove(key);
            if (lost != null) {
                lost.takeOver(grant.atNanos());
            }
        }
    }

    /** Returns the hold whose token and key a release names. */
    Optional<LostHold> namedBy(ReportedEvent release) {
        return Optional.ofNullable(byToken.get(release.fencingToken()))
                .filter(lost -> release.keys().contains(lost.key()));
    }

    Collection<LostHold> all() {
        return byToken.values();
    }

    void remove(LostHold lost) {
        byToken.remove(lost.span().fencingToken());
    }

    void clear() {
        byToken.clear();
        notTakenOver.clear();
    }
}
