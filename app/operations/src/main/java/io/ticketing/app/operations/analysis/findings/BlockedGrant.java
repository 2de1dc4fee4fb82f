package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.ChargedHold;
import io.ticketing.app.operations.analysis.attribution.Demand;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;

/**
 * A hold that stands in the way of other requests, and on which the events and the key's state agree. Times are from
 * the local monotonic clock.
 *
 * @param lastWantedNanos when the key was last asked for; the current time while a request is waiting
 */
record BlockedGrant(ReportedKey state, ObservedHolder holder, ChargedHold hold, long heldNanos, long lastWantedNanos) {
    private static final long RECENT_NANOS = 15 * Check.SECOND;
    private static final long NESTED_NANOS = Check.SECOND / 10;
    private static final int CROWD = 25;

    /** A long piece of work gets this much time if it hurts nobody, or if one as long has ended by itself before. */
    private static final long PATIENCE_NANOS = 30 * Check.SECOND;

    Key key() {
        return state.key();
    }

    Client client() {
        return hold.client();
    }

    Demand demand() {
        return hold.demand();
    }

    KeyProfile profile() {
        return hold.profile();
    }

    boolean isWantedNow(CheckRound now) {
        return now.isWithin(RECENT_NANOS, lastWantedNanos);
    }

    /** Returns whether the holder may simply be at work. */
    boolean isWithinUsualTime() {
        return profile().isUsual(heldNanos, demand().isHarmless());
    }

    static List<Key> keysOf(Collection<BlockedGrant> grants) {
        return grants.stream().map(BlockedGrant::key).toList();
    }

    static List<ReportedKey> statesOf(Collection<BlockedGrant> grants) {
        return grants.stream()
                .limit(KeysByClient.MAX_LISTED)
                .map(BlockedGrant::state)
                .toList();
    }

    boolean isHolderGone() {
        return holder.presence() == ObservedHolder.Presence.GONE;
    }

    /** Returns whether far more requests wait than a leader has standbys. */
    boolean isCrowded() {
        return state.waiters() >= CROWD;
    }

    /** Returns whether a finding that only suspects this hold may offer to release it by force. */
    boolean isReleasable() {
        if (hold.usage().mayBeMarker(profile().declared()) || isWithinUsualTime()) {
            return false;
        }
        boolean deservesPatience =
                demand().isHarmless() || 2 * heldNanos <= 3 * hold.usage().longestWorkNanos();
        return isHolderGone() || (!mayLead() && (!deservesPatience || heldNanos >= PATIENCE_NANOS));
    }

    /** Returns whether those who waited have not asked again, so that a release would help nobody. */
    boolean isGivenUp(CheckRound now) {
        return demand().hasQueued() && !now.isWithin(Impact.RECENT_NANOS, lastWantedNanos);
    }

    /** Leaders that resigned quickly for a while make their key look like a job, so a busy holder may lead too. */
    boolean mayLead() {
        boolean isBusyAndPolled = hold.isHolderBusy() && demand().isFromStandbys() && !demand().hasQueued();
        KeyProfile profile = profile();
        return profile.is(KeyUse.LEADER)
                || (profile.declared().isEmpty()
                        && !isCrowded()
                        && (!profile.isHoldKnown() || hold.usage().hasStandbys() || isBusyAndPolled));
    }

    /**
     * Returns whether this hold goes on because of one of its client's waits, which began at these instants. In a client with
     * several threads, a wait belongs to a hold only if it began within the usual time of that hold.
     */
    boolean isHeldUpBy(NavigableSet<Long> waitStarts) {
        Long nextNanos = waitStarts.ceiling(holder.grantedNanos() - NESTED_NANOS);
        return !profile().isMeantToStay()
                && (!client().isConcurrent()
                        || profile()
                                .typicalHold()
                                .filter(usual -> nextNanos != null
                                        && !usual.isExceeded(2, nextNanos - holder.grantedNanos() - NESTED_NANOS))
                                .isPresent());
    }
}
