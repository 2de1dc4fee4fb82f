package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.observer.ObservedEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A kind of event to filter by.
 *
 * @param only narrows the releases down to those with this outcome
 */
record EventChoice(ObservedEvent.Kind kind, Optional<Outcome> only) {
    static final EventChoice FORCED = new EventChoice(ObservedEvent.Kind.RELEASED, Optional.of(Outcome.FORCED));

    private static final EventChoice RELEASED_ELSEWHERE =
            new EventChoice(ObservedEvent.Kind.RELEASED, Optional.of(Outcome.RELEASED_ELSEWHERE));

    static EventChoice of(ObservedEvent.Kind kind) {
        return new EventChoice(kind, Optional.empty());
    }

    static List<EventChoice> all() {
        return Arrays.stream(ObservedEvent.Kind.values())
                .flatMap(kind -> kind == ObservedEvent.Kind.RELEASED
                        ? Stream.of(of(kind), FORCED, RELEASED_ELSEWHERE)
                        : Stream.of(of(kind)))
                .toList();
    }

    boolean allows(Outcome outcome) {
        return only.isEmpty() || only.get() == outcome;
    }

    String label() {
        return only.map(Outcome::label).orElseGet(() -> new EventFormatter().outcome(kind));
    }
}
