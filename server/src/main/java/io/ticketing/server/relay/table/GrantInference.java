package io.ticketing.server.relay.table;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.LockWatcher;
import io.ticketing.server.relay.RelayedReply;
import io.ticketing.server.relay.RelayedRequest;
import io.ticketing.server.single.InMemoryLockLoop;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows grants from their reply to their end. A grant ends when a release of it succeeds, when a later reply shows
 * that it no longer holds its keys, or some time after its lease. An event says how the grant ended only if the traffic
 * leaves one explanation. Otherwise the grant leaves the table without an event.
 */
final class GrantInference {
    /** How long a grant stays after its lease, because the server's lease may end a little later than estimated. */
    static final long LINGER_NANOS = 1_000_000_000L;

    /** The maximum number of deadlines that one call of {@link #advance} handles, so that traffic is not held up. */
    private static final int MAX_AT_ONCE = 4_096;

    private static final Logger LOG = LoggerFactory.getLogger(GrantInference.class);

    private final SeenLocks locks;
    private final SeenLeader leader;
    private final LockWatcher watchers;
    private final int maxKeys;
    private boolean hasWarnedOfLimit;

    GrantInference(SeenLocks locks, SeenLeader leader, LockWatcher watchers, int maxKeys) {
        this.locks = locks;
        this.leader = leader;
        this.watchers = watchers;
        this.maxKeys = maxKeys;
    }

    /** Applies the reply that grants an acquire, and returns the row of the specification that probably applied. */
    MatrixRow granted(SeenAcquire acquire, long token, long nowNanos) {
        boolean isOvertaken = false;
        boolean replacesExpired = false;
        long previousToken = 0;
        MatrixRow cause = null;
        for (SeenKey key : acquire.keys) {
            if (key.isOvertaken(token, acquire.request.atNanos())) {
                isOvertaken = true;
                continue;
            }
            if (key.holder != null) {
                ended(key.holder, nowNanos);
                replacesExpired |= key.freedBy == MatrixRow.EXPIRY;
            }
            previousToken =
                    Long.compareUnsigned(key.newestToken(), previousToken) > 0 ? key.newestToken() : previousToken;
            cause = key.freedBy == null ? cause : key.freedBy;
        }
        // A cluster removes an expired key at once, so that the next acquire finds it free.
        MatrixRow immediate = replacesExpired && leader.isSingle() ? MatrixRow.A2 : MatrixRow.A1;
        MatrixRow row = acquire.isQueued ? MatrixRow.A4 : immediate;
        SeenGrant grant = new SeenGrant(acquire, token, nowNanos);
        watchers.onEffect(
                new Effect.Granted(
                        grant.requester,
                        row,
                        row == MatrixRow.A4 ? cause : null,
                        grant.keys,
                        grant.owner,
                        token,
                        row == MatrixRow.A1 ? 0 : previousToken,
                        grant.leaseNanos,
                        acquire.waitedNanos(nowNanos)),
                nowNanos);
        if (!isOvertaken) {
            locks.add(grant, acquire.keys, row);
            evictAboveLimit(nowNanos);
        } else if (nowNanos >= acquire.request.atNanos() + grant.leaseNanos) {
            reportExpiry(grant, grant.leaseNanos, nowNanos);
        }
        return row;
    }

    private void evictAboveLimit(long nowNanos) {
        while (locks.grantedKeyCount() > maxKeys) {
            if (!hasWarnedOfLimit) {
                hasWarnedOfLimit = true;
                LOG.warn(
                        "More than {} keys are held, so the relay's table leaves out those whose leases end first. The locks are not affected.",
                        maxKeys);
            }
            remove(locks.nextDue(), null, nowNanos);
        }
    }

    /** Starts to follow a release. Either {@link #answered}, {@link #declined} or {@link #lost} must follow. */
    SeenRelease track(RelayedRequest.Release request, SeenConnection connection) {
        SeenGrant holder = locks.holderOf(request.keys());
        SeenGrant named = holder != null && holder.token == request.fencingToken() && holder.keys.equals(request.keys())
                ? holder
                : null;
        SeenRelease release = new SeenRelease(request, connection, named);
        if (named != null) {
            named.releases().add(release);
        }
        return release;
    }

    /** Tells observers of the request, unless that has been done. */
    void announce(SeenRelease release, long nowNanos) {
        if (!release.isAnnounced) {
            release.isAnnounced = true;
            watchers.onCommand(
                    new Command.Release(release.requester, release.request.keys(), release.request.fencingToken()),
                    nowNanos);
        }
    }

    /** Applies a reply that releases the keys, or that refuses to release them. */
    void answered(SeenRelease release, RelayedReply.Answer answer) {
        long nowNanos = answer.atNanos();
        announce(release, nowNanos);
        if (answer.outcome() != RelayedReply.Outcome.RELEASED) {
            refused(release, answer.outcome(), nowNanos);
        } else if (release.grant == null) {
            releasedUnknownGrant(release, nowNanos);
        } else {
            released(release.grant, release, nowNanos);
        }
    }

    private void released(SeenGrant grant, SeenRelease release, long nowNanos) {
        // A grant that has already left the table was overtaken by the grant that its release caused.
        MatrixRow row = !grant.isCurrent || locks.hasWaiters(grant.keys) ? MatrixRow.R1 : MatrixRow.R2;
        if (grant.isCurrent) {
            locks.remove(grant, MatrixRow.R1, nowNanos);
        }
        if (!grant.isEndReported) {
            grant.isEndReported = true;
            announce(release, nowNanos);
            watchers.onEffect(
                    new Effect.Released(
                            release.requester,
                            row,
                            grant.keys,
                            grant.owner,
                            grant.token,
                            nowNanos - grant.grantedNanos,
                            grant.requester.connection(),
                            null),
                    nowNanos);
        }
    }

    /** Handles the release of a grant that was made before the relay started, or whose reply went another way. */
    private void releasedUnknownGrant(SeenRelease release, long nowNanos) {
        RelayedRequest.Release request = release.request;
        for (Key name : request.keys().keys()) {
            SeenKey key = locks.find(name);
            if (key == null) {
                continue;
            }
            SeenGrant holder = key.holder;
            if (holder != null && holder.token == request.fencingToken()) {
                // The grant's reply arrived between the release and its reply.
                released(holder, release, nowNanos);
                return;
            }
            if (!key.isOvertaken(request.fencingToken(), request.atNanos())) {
                if (holder != null) {
                    ended(holder, nowNanos);
                }
                key.noteToken(request.fencingToken(), nowNanos);
                key.freedBy = MatrixRow.R1;
            }
        }
        MatrixRow row = locks.hasWaiters(request.keys()) ? MatrixRow.R1 : MatrixRow.R2;
        watchers.onEffect(
                new Effect.Released(release.requester, row, request.keys(), 0, request.fencingToken(), 0, 0, null),
                nowNanos);
    }

    private void refused(SeenRelease release, RelayedReply.Outcome outcome, long nowNanos) {
        declined(release);
        if (release.grant != null) {
            ended(release.grant, nowNanos);
        }
        KeySet keys = release.request.keys();
        long token = release.request.fencingToken();
        SeenGrant holder = locks.holderOf(keys);
        Effect effect;
        if (outcome == RelayedReply.Outcome.OTHER_KEY_SET || (holder != null && holder.token == token)) {
            effect = new Effect.OtherKeySet(release.requester, keys, token, holder == null ? keys : holder.keys);
        } else if (holder == null) {
            effect = new Effect.NotCurrent(release.requester, MatrixRow.R4, keys, token, 0, 0);
        } else {
            effect = new Effect.NotCurrent(release.requester, MatrixRow.R3, keys, token, holder.token, holder.owner);
        }
        watchers.onEffect(effect, nowNanos);
    }

    /** Forgets a release that the node has not carried out. */
    void declined(SeenRelease release) {
        if (release.grant != null) {
            release.grant.releases().remove(release);
        }
    }

    /** Handles a release whose outcome will never be known. Its grant stays until other traffic shows its end. */
    void lost(SeenRelease release) {
        if (release.grant != null) {
            release.grant.doubt(release);
        }
    }

    /**
     * Handles a grant that no longer holds its keys, although no reply has said that it was released. If both a release
     * and the end of the lease could explain that, the release's reply decides when it arrives.
     */
    private void ended(SeenGrant grant, long nowNanos) {
        boolean mayHaveExpired = nowNanos >= grant.earliestEndNanos;
        List<SeenRelease> releases = grant.releases();
        if (releases.size() == 1 && !mayHaveExpired) {
            released(grant, releases.getFirst(), nowNanos);
            return;
        }
        boolean hasExpired = releases.isEmpty() && mayHaveExpired;
        if (grant.isCurrent) {
            remove(grant, hasExpired ? MatrixRow.EXPIRY : null, nowNanos);
        }
        if (hasExpired && !grant.isEndReported) {
            reportExpiry(grant, Math.min(nowNanos - grant.grantedNanos, grant.leaseNanos), nowNanos);
        }
    }

    private void remove(SeenGrant grant, @Nullable MatrixRow cause, long nowNanos) {
        locks.remove(grant, cause, nowNanos);
        watchers.onReplicated(grant.keys, nowNanos);
    }

    private void reportExpiry(SeenGrant grant, long heldNanos, long nowNanos) {
        grant.isEndReported = true;
        watchers.onEffect(new Effect.Expired(grant.keys, grant.owner, grant.token, heldNanos), nowNanos);
    }

    /** Marks the grants whose leases have ended, and removes those that the server has surely removed too. */
    void advance(long nowNanos) {
        for (int i = 0; i < MAX_AT_ONCE; i++) {
            SeenGrant due = locks.firstDue(nowNanos);
            if (due == null) {
                return;
            }
            if (!due.isLapsed) {
                watchers.onEffect(new Effect.Lapsed(due.keys, due.owner, due.token), nowNanos);
            }
            // A single server accepts the release of an expired grant until its next sweep.
            long goneNanos = locks.latestLeaseEndNanos(due)
                    + LINGER_NANOS
                    + (leader.isSingle() ? InMemoryLockLoop.SWEEP_EVERY_NANOS : 0);
            if (nowNanos < goneNanos) {
                locks.lapse(due, goneNanos);
            } else if (due.isBeingReleased() || leader.node() == SeenLeader.UNKNOWN) {
                locks.lapse(due, nowNanos + LINGER_NANOS);
            } else {
                ended(due, nowNanos);
            }
        }
    }
}
