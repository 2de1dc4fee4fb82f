package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.NextStep;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Where the overview leads. On the JavaFX thread.
 *
 * @param keys to the keys that pass a test, under a title, whatever filter is set
 * @param step takes a finding's next step, except that to its keys
 * @param isPossible whether a step can be taken in this window now
 * @param node to the node with this client address
 * @param moment to an instant of the shown clock, with a key if there is one
 * @param thresholds to the editor of thresholds
 */
public record Destinations(
        BiConsumer<String, Predicate<Key>> keys,
        Consumer<NextStep> step,
        Predicate<NextStep> isPossible,
        Consumer<HostPort> node,
        BiConsumer<Optional<Key>, Long> moment,
        Runnable thresholds) {}
