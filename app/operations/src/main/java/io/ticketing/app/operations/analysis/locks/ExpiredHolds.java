package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;

/** Remembers the {@value #MAX_REMEMBERED} most recently expired holds in order to recognise late releases. */
final class ExpiredHolds {
    private static final int MAX_REMEMBERED = 50_000;

    private final Map<Long, Expired> byToken = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Key, Expired> notTakenOver = new BoundedMap<>(MAX_REMEMBERED, false);

    private static final class Expired {
        final Key key;
        final Client client;
        final long grantedNanos;
        final long leaseNanos;
        final long endedNanos;
        boolean wasTakenOver;

        Expired(EndedSpan hold) {
            key = hold.span().keys().getFirst();
            client = hold.client();
            grantedNanos = hold.span().fromNanos();
            leaseNanos = hold.leaseNanos() > 0
                    ? hold.leaseNanos()
                    : Duration.ofNanos(hold.lastedNanos())
                            .truncatedTo(ChronoUnit.SECONDS)
                            .toNanos();
            endedNanos = hold.span().toNanos();
        }
    }

    void add(EndedSpan hold) {
        Expired expired = new Expired(hold);
        byToken.put(hold.span().fencingToken(), expired);
        hold.span().keys().forEach(key -> notTakenOver.put(key, expired));
    }

    void granted(ReportedEvent grant) {
        for (Key key : grant.keys()) {
            Expired expired = notTakenOver.remove(key);
            if (expired != null) {
                expired.wasTakenOver = true;
            }
        }
    }

    /**
     * If a refused release comes from a holder whose lease had expired, returns the details of that late release. A
     * release from another host is taken to be an operator's and is ignored, because it does not show how long the
     * holder worked.
     */
    Optional<LateRelease> refused(ReportedEvent release) {
        Expired expired = byToken.get(release.fencingToken());
        if (expired == null
                || !release.keys().contains(expired.key)
                || LockTracker.isFromOtherHost(release, expired.client)) {
            return Optional.empty();
        }
        byToken.remove(release.fencingToken());
        return Optional.of(new LateRelease(
                expired.key,
                release.fencingToken(),
                expired.client.current(),
                expired.grantedNanos,
                expired.leaseNanos,
                expired.endedNanos,
                Math.max(release.atNanos(), expired.endedNanos + 1),
                expired.wasTakenOver));
    }

    void clear() {
        byToken.clear();
        notTakenOver.clear();
    }
}
