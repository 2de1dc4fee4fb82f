package io.ticketing.app.ui.blocking;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * Where the view leads.
 *
 * @param open to a key, or to the time line of a client
 * @param openAt to a key at an instant of the clock that is shown
 * @param forceRelease to the dialog for a key, if this token still holds it; empty where the past is shown
 * @param forceReleaseClient to the dialog for all keys of the client that holds a key; empty where the past is shown
 * @param connect to the choice of a server
 */
public record BlockingRoutes(
        Consumer<Subject> open,
        ObjLongConsumer<Key> openAt,
        Optional<ObjLongConsumer<Key>> forceRelease,
        Optional<Consumer<ObservedKey>> forceReleaseClient,
        Runnable connect) {}
