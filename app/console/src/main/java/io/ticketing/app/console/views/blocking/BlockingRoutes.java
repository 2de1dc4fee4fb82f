package io.ticketing.app.console.views.blocking;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * The navigation callbacks of the Blocking view.
 *
 * @param open opens a key, or the timeline of a client
 * @param openAt opens a key as it was at the given time, which is on the window's monotonic clock
 * @param forceRelease opens the force-release dialog for a key, if the given token still holds it; empty while an
 *     earlier time or a recording is shown
 * @param forceReleaseClient opens that dialog for all keys of the client that holds the given key; empty while an
 *     earlier time or a recording is shown
 * @param connect opens the view for choosing a server
 */
public record BlockingRoutes(
        Consumer<Subject> open,
        ObjLongConsumer<Key> openAt,
        Optional<ObjLongConsumer<Key>> forceRelease,
        Optional<Consumer<ReportedKey>> forceReleaseClient,
        Consumer<Intent.Release> releaseOwn,
        Runnable connect) {}
