package io.ticketing.app.ui.overview;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Where the overview leads. On the JavaFX thread.
 *
 * @param subject to a key, or to a holder
 * @param node to the node with this client address
 * @param view to the view of this id
 * @param moment to an instant of the shown clock, with a key if there is one
 */
public record Destinations(
        Consumer<Subject> subject,
        Consumer<Alarm> alarm,
        Consumer<HostPort> node,
        Consumer<String> view,
        BiConsumer<Optional<Key>, Long> moment) {}
