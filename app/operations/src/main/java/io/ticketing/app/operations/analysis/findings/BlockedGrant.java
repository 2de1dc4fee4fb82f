package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.attribution.ChargedHold;
import io.ticketing.app.operations.analysis.attribution.Demand;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.locks.Wait;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Collection;
import java.util.List;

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

    /** Returns whether the holder may simply be at work. A rare long hold counts as long as it hurts nobody. */
    boolean isWithinUsualTime() {
        KeyProfile profile = profile();
        if (profile.declared().longestHold().isPresent()) {
            return heldNanos <= profile.declaredHoldNanos();
        }
        return profile.typicalHold()
                .filter(usual ->
                        !usual.isExceeded(2, heldNanos) || (usual.hasPrecedent(heldNanos) && demand().isHarmless()))
                .isPresent();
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

    private boolean mayLead() {
        KeyProfile profile = profile();
        return profile.is(KeyUse.LEADER)
                || (profile.declared().isEmpty()
                        && !isCrowded()
                        && (!profile.isHoldKnown() || hold.usage().hasStandbys()));
    }

    /** In a client with several threads, a wait belongs to a hold only if it began within the usual time of that hold. */
    boolean isHeldUpBy(Wait ofItsClient) {
        long afterNanos = ofItsClient.sinceNanos() - holder.grantedNanos();
        return !profile().isMeantToStay()
                && (!client().isConcurrent()
                        || profile()
                                .typicalHold()
                                .filter(usual ->
                                        afterNanos >= -NESTED_NANOS && !usual.isExceeded(2, afterNanos - NESTED_NANOS))
                                .isPresent());
    }
}
