package io.ticketing.app.console.views.learn;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the Learn view needs of the server that the window shows.
 *
 * @param keys looks up a key as it was last reported
 * @param watchQueues asks the server for the waiters of these keys
 * @param obstacle supplies the reason why no request can be sent, or an empty string
 * @param owners generates the owner of each actor
 * @param shownNanos the time at which the window shows the locks
 */
public record LiveServer(
        Function<Key, Optional<ReportedKey>> keys,
        Consumer<Set<Key>> watchQueues,
        Consumer<Intent> intents,
        Supplier<String> obstacle,
        LongSupplier owners,
        NameLookup names,
        LongSupplier shownNanos) {}
