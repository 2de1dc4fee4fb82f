package io.ticketing.server.relay.table;

import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.DeadlineItem;
import io.ticketing.server.lock.Requester;
import java.util.ArrayList;
import java.util.List;

/** A grant whose reply the relay has seen. Its deadline is the end of its lease, and later when it is removed. */
final class SeenGrant extends DeadlineItem {
    /** Two releases without a reply already make it unknown which of them ended the grant. */
    private static final int MAX_RELEASES_IN_DOUBT = 2;

    final KeySet keys;
    final Requester requester;
    final long owner;
    final long token;
    /** When the relay read the reply, which is slightly after the server started the lease. */
    final long grantedNanos;

    final long leaseNanos;
    /** A time before which the lease cannot have ended on the server. */
    final long earliestEndNanos;

    long deadlineNanos;
    boolean isLapsed;
    /** Whether the grant is in the table. */
    boolean isCurrent;
    /** Whether observers have been told how the grant ended. */
    boolean isEndReported;

    /** The releases of this grant that are unanswered or in doubt. */
    private final List<SeenRelease> releases = new ArrayList<>(0);

    SeenGrant(SeenAcquire acquire, long token, long grantedNanos) {
        this.keys = acquire.request.keys();
        this.requester = acquire.requester();
        this.owner = acquire.request.owner();
        this.token = token;
        this.grantedNanos = grantedNanos;
        this.leaseNanos = acquire.leaseNanos();
        long earliestNanos = acquire.request.atNanos();
        for (SeenKey key : acquire.keys) {
            earliestNanos = Math.max(earliestNanos, key.notFreeBeforeNanos);
        }
        // Allow for a server whose clock runs a thousandth faster than the relay's.
        this.earliestEndNanos = earliestNanos + leaseNanos - leaseNanos / 1_000;
        this.deadlineNanos = leaseEndNanos();
    }

    long leaseEndNanos() {
        return grantedNanos + leaseNanos;
    }

    List<SeenRelease> releases() {
        return releases;
    }

    /** Returns whether the reply to a release of this grant is still expected. */
    boolean isBeingReleased() {
        for (SeenRelease release : releases) {
            if (!release.isInDoubt) {
                return true;
            }
        }
        return false;
    }

    /** Records that a release of this grant will never get its reply. */
    void doubt(SeenRelease release) {
        if (releases.stream().filter(other -> other.isInDoubt).count() < MAX_RELEASES_IN_DOUBT) {
            release.isInDoubt = true;
        } else {
            releases.remove(release);
        }
    }

    /** Returns a time before which the grant cannot have ended, unless a release went around the relay. */
    long notEndedBeforeNanos() {
        return releases.isEmpty()
                ? earliestEndNanos
                : Math.min(earliestEndNanos, releases.getFirst().request.atNanos());
    }

    @Override
    protected long endNanos() {
        return deadlineNanos;
    }

    @Override
    protected long order() {
        return token;
    }
}
