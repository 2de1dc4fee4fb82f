package io.ticketing.app.operations.action;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.wire.KeepAliveProbe;
import java.util.Optional;

/**
 * Decides which tokens the actors of a demonstration may release with. They never guess one, because another client could
 * be granted it while the release is on its way.
 */
public final class ActorTokens {
    /** What an actor without a token sends. No server ever grants it. */
    public static final long MADE_UP = KeepAliveProbe.TOKEN;

    private ActorTokens() {}

    /**
     * Returns whether the token is the made-up one, or was granted to an actor and cannot be another client's now.
     *
     * @param seen the key as it was last reported, or empty if the server had no entry for it
     */
    static boolean mayRelease(Intent.Release release, ConsoleState state, Optional<ReportedKey> seen) {
        return release.fencingToken() == MADE_UP
                || state.requests().stream()
                        .filter(entry -> entry.origin().isByActor()
                                && entry.key().equals(release.key())
                                && entry.isGrantOf(release.fencingToken()))
                        .anyMatch(grant -> ReleaseRisk.of(release, state, seen) != ReleaseRisk.OTHER_CLIENT
                                || (state.link().isLive() && isStillShown(grant, seen)));
    }

    /** A server shows a lock after its lease until the sweep, and for a moment after its release. */
    private static boolean isStillShown(RequestEntry grant, Optional<ReportedKey> seen) {
        ObservedHolder holder = seen.map(ReportedKey::holder).orElse(null);
        return holder != null
                && grant.isGrantOf(holder.fencingToken())
                && grant.hasOwner(holder.owner(), holder.wire());
    }
}
