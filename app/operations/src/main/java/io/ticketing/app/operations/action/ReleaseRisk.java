package io.ticketing.app.operations.action;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedKey;
import java.util.Optional;

/** Whose lock a release could end. Only a release that could end another client's needs the safeguards of a force release. */
public enum ReleaseRisk {
    /** This console holds the key with that token. */
    OWN_LOCK,
    /** Live data shows that the key is free or has a later token, so the server will change nothing (rows R3 and R4). */
    NOBODY,
    /** Another client holds the key with that token, may get it next, or cannot be ruled out because the data is stale. */
    OTHER_CLIENT;

    /**
     * Judges a release.
     *
     * @param seen the key as it was last reported, or empty if the server had no entry for it
     */
    public static ReleaseRisk of(Intent.Release release, ConsoleState state, Optional<ReportedKey> seen) {
        if (state.holds(release.key(), release.fencingToken())) {
            return OWN_LOCK;
        }
        // A relay does not know the locks of the clients that bypass it.
        boolean isHarmless = seen.map(key -> key.holder() != null
                        && Long.compareUnsigned(
                                        release.fencingToken(), key.holder().fencingToken())
                                < 0)
                .orElseGet(() -> !state.nodes().isRelay());
        return isHarmless && state.link().isLive() ? NOBODY : OTHER_CLIENT;
    }
}
