package io.ticketing.app.operations.analysis.locks;

import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** A hold that has ended without its holder, who may still send a release. This class is not thread-safe. */
final class LostHold {
    /** How long after an outage a delayed release may arrive on a connection that stayed open. */
    private static final long RESUME_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The same for a client that has to find the server again, with growing pauses between its attempts. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final EndedSpan hold;
    private long takenOverNanos = Long.MAX_VALUE;

    LostHold(EndedSpan hold) {
        this.hold = hold;
    }

    EndedSpan hold() {
        return hold;
    }

    LockSpan span() {
        return hold.span();
    }

    Key key() {
        return span().keys().getFirst();
    }

    void takeOver(long atNanos) {
        takenOverNanos = Math.min(takenOverNanos, atNanos);
    }

    boolean isTakenOver() {
        return takenOverNanos != Long.MAX_VALUE;
    }

    /** The next grant may be among missed events, but the refusal names the current holder too. */
    boolean wasTakenOverAt(ReportedEvent refused) {
        return isTakenOver() || refused.currentToken() != 0;
    }

    /**
     * Returns until when the holder's refused release shows it at work. If something may have delayed the release, it counts
     * only if the holder was still at work when another got the key.
     */
    OptionalLong workedUntilNanos(ReportedEvent release, Coverage coverage) {
        boolean wasTakenOver = wasTakenOverAt(release);
        if (coverage.hasOutage(span().fromNanos(), release.atNanos())) {
            long attemptNanos = coverage.earliestAttemptNanos(
                    release.atNanos(), release.address().equals(span().address()) ? RESUME_NANOS : RECONNECT_NANOS);
            return wasTakenOver && Math.min(takenOverNanos, release.atNanos()) <= attemptNanos
                    ? OptionalLong.of(attemptNanos)
                    : OptionalLong.empty();
        }
        return wasTakenOver || !LockTracker.hadToReconnect(hold.client().current(), hold.request(), release)
                ? OptionalLong.of(release.atNanos())
                : OptionalLong.empty();
    }

    /** Judges the refused release of a holder whose lease has expired. */
    Optional<LateRelease> afterExpiry(ReportedEvent release, Coverage coverage) {
        OptionalLong untilNanos = workedUntilNanos(release, coverage);
        if (untilNanos.isEmpty()) {
            return Optional.empty();
        }
        long leaseNanos = hold.leaseNanos() > 0
                ? hold.leaseNanos()
                : TimeUnit.SECONDS.toNanos(TimeUnit.NANOSECONDS.toSeconds(hold.lastedNanos()));
        // The first event is the expiry if the grant was not seen.
        long workedNanos = (hold.request().kind() == ObservedEvent.Kind.GRANTED ? 0 : hold.lastedNanos())
                + ServerTime.betweenNanos(hold.request(), release)
                - (release.atNanos() - untilNanos.getAsLong());
        return Optional.of(new LateRelease(
                key(),
                hold,
                leaseNanos,
                Math.max(release.atNanos(), span().toNanos() + 1),
                Math.max(workedNanos, leaseNanos),
                wasTakenOverAt(release)));
    }
}
