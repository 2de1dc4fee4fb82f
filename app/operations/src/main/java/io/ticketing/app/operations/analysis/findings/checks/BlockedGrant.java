package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.account.ChargedHold;
import io.ticketing.app.operations.analysis.account.Demand;
import io.ticketing.app.operations.analysis.account.HolderRole;
import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Harm;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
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
record BlockedGrant(ReportedKey state, ObservedHolder holder, ChargedHold hold, long atNanos, long lastWantedNanos) {
    /** A client that polls has no request in the queue, so a key counts as wanted for this long after a try. */
    private static final long RECENT_NANOS = 15 * Check.SECOND;

    /** A long piece of work gets this much time if it hurts nobody, or if one as long has ended by itself before. */
    private static final long PATIENCE_NANOS = 30 * Check.SECOND;

    /** A rare long piece of work, such as a compaction, is no warning for this long if it makes nobody fail. */
    private static final long TOLERATED_NANOS = 20 * Check.SECOND;

    Key key() {
        return state.key();
    }

    long grantedNanos() {
        return holder.grantedNanos();
    }

    long heldNanos() {
        return atNanos - grantedNanos();
    }

    long leaseLeftNanos() {
        return holder.leaseEndsNanos() - atNanos;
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

    /** Returns whether the key was asked for as recently as a client counts as blocked. */
    boolean isStillWanted(CheckRound now) {
        return now.isWithin(Blocked.RECENT_NANOS, lastWantedNanos);
    }

    boolean isWantedNow(CheckRound now) {
        return now.isWithin(RECENT_NANOS, lastWantedNanos);
    }

    /** Returns whether the holder may simply be at work. */
    boolean isWithinUsualTime() {
        return hold.isUsualAt(atNanos);
    }

    /** Returns whether a hold that is longer than usual may still be a rare piece of work, on keys that are otherwise well. */
    boolean isTolerated() {
        PatternAccount pattern = hold.pattern();
        return hold.isHarmless()
                && hold.workedNanos(atNanos) < TOLERATED_NANOS
                && profile().declared().longestHold().isEmpty()
                && pattern.harm().filter(Harm::isLarge).isEmpty()
                && pattern.lastExpiryNanos() < atNanos - Recurrence.WINDOW_NANOS;
    }

    /** Returns whether a hold of about this length has been released by its holder before. */
    boolean hasPrecedent() {
        return 2 * hold.workedNanos(atNanos) <= 3 * hold.usage().longestWorkNanos();
    }

    static List<Key> keysOf(Collection<BlockedGrant> grants) {
        return grants.stream().map(BlockedGrant::key).toList();
    }

    static List<Client> clientsOf(Collection<BlockedGrant> grants) {
        return grants.stream().map(BlockedGrant::client).distinct().toList();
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

    /** Returns whether a finding that only suspects this hold may offer to release it by force. */
    boolean isReleasable() {
        if (hold.usage().mayBeMarker(profile().declared()) || isWithinUsualTime() || hold.isByHand()) {
            return false;
        }

        boolean deservesPatience = hold.isHarmless() || hasPrecedent();
        return isHolderGone()
                || (hold.role() == HolderRole.WORKER
                        && !(hold.usage().isInDoubt() && profile().declared().isEmpty())
                        && (!deservesPatience || hold.workedNanos(atNanos) >= PATIENCE_NANOS));
    }

    /** Returns whether those who waited have not asked again, so that a release would help nobody. */
    boolean isGivenUp(CheckRound now) {
        return demand().hasQueued() && !isStillWanted(now);
    }
}
