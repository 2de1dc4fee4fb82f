package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Remembers the {@value #MAX_REMEMBERED} most recently expired holds in order to recognise late releases. */
final class ExpiredHolds {
    private static final int MAX_REMEMBERED = 50_000;

    /** How long after an outage a delayed release may arrive on a connection that stayed open. */
    private static final long RESUME_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The same for a client that has to find the server again, with growing pauses between its attempts. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Coverage coverage;

    private final Map<Long, Expired> byToken = new BoundedMap<>(MAX_REMEMBERED, false);
    private final Map<Key, Expired> notTakenOver = new BoundedMap<>(MAX_REMEMBERED, false);

    private static final class Expired {
        final Key key;
        final Client client;
        final long grantedNanos;
        final long leaseNanos;
        final long endedNanos;
        final boolean isByHand;

        /** The grant or, if that was not seen, the expiry. */
        final ReportedEvent firstEvent;

        final long heldAtFirstEventNanos;
        long takenOverNanos = Long.MAX_VALUE;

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
            isByHand = hold.isByHand();
            firstEvent = hold.request();
            heldAtFirstEventNanos = firstEvent.kind() == ObservedEvent.Kind.GRANTED ? 0 : hold.lastedNanos();
        }
    }

    ExpiredHolds(Coverage coverage) {
        this.coverage = coverage;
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
                expired.takenOverNanos = Math.min(expired.takenOverNanos, grant.atNanos());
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
        return judge(expired, release);
    }

    /** If something may have delayed the release, it counts only if the holder was still at work when another got the key. */
    private Optional<LateRelease> judge(Expired expired, ReportedEvent release) {
        long workedNanos = expired.heldAtFirstEventNanos + ServerTime.betweenNanos(expired.firstEvent, release);
        // The next grant may be among missed events, but the refusal names the current holder too.
        boolean wasTakenOver = expired.takenOverNanos != Long.MAX_VALUE || release.currentToken() != 0;
        if (coverage.hasOutage(expired.grantedNanos, release.atNanos())) {
            long attemptNanos = coverage.earliestAttemptNanos(
                    release.atNanos(),
                    release.address().equals(expired.firstEvent.address()) ? RESUME_NANOS : RECONNECT_NANOS);
            if (!wasTakenOver || Math.min(expired.takenOverNanos, release.atNanos()) > attemptNanos) {
                return Optional.empty();
            }
            workedNanos -= release.atNanos() - attemptNanos;
        } else if (!wasTakenOver && LockTracker.hadToReconnect(expired.client.current(), expired.firstEvent, release)) {
            return Optional.empty();
        }
        return Optional.of(new LateRelease(
                expired.key,
                release.fencingToken(),
                expired.client.current(),
                expired.grantedNanos,
                expired.leaseNanos,
                expired.endedNanos,
                Math.max(release.atNanos(), expired.endedNanos + 1),
                Math.max(workedNanos, expired.leaseNanos),
                wasTakenOver,
                expired.isByHand));
    }

    void clear() {
        byToken.clear();
        notTakenOver.clear();
    }
}
