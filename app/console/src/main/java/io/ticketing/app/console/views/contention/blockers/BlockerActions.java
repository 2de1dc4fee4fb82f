package io.ticketing.app.console.views.contention.blockers;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * What the operator can do from the tab Blockers.
 *
 * @param openAt opens a key as it was at the given time, which is on the window's monotonic clock
 * @param forceRelease opens the force-release dialog for a key, if the given token still holds it; empty while an
 *     earlier time or a recording is shown
 * @param forceReleaseClient opens that dialog for all keys of the client that holds the given key; empty while an
 *     earlier time or a recording is shown
 */
public record BlockerActions(
        ObjLongConsumer<Key> openAt,
        Optional<ObjLongConsumer<Key>> forceRelease,
        Optional<Consumer<ReportedKey>> forceReleaseClient,
        Consumer<Intent.Release> releaseOwn) {}
