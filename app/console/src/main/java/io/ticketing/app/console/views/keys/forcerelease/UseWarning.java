package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Optional;

/** A use of a key for which a long hold is normal, and a force release does a harm of its own. */
enum UseWarning {
    LEADER,
    MARKER,
    POSSIBLE_MARKER;

    static Optional<UseWarning> of(HoldFacts facts) {
        if (facts.profile().is(KeyUse.LEADER)) {
            return Optional.of(LEADER);
        }
        if (facts.profile().is(KeyUse.MARKER)) {
            return Optional.of(MARKER);
        }
        return facts.mayBeMarker() ? Optional.of(POSSIBLE_MARKER) : Optional.empty();
    }
}
