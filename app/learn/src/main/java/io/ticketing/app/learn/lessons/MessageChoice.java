package io.ticketing.app.learn.lessons;

import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import java.util.List;
import java.util.Optional;

/** Selects one of the delayed messages. */
public sealed interface MessageChoice {
    Optional<Message> find(List<Message> delayed);

    /** One of the messages from or to a client, where position 1 is the oldest. */
    record OfActor(String actor, int position) implements MessageChoice {
        @Override
        public Optional<Message> find(List<Message> delayed) {
            Party client = new Party.Client(actor);
            return delayed.stream()
                    .filter(message ->
                            message.from().equals(client) || message.to().equals(client))
                    .skip(position - 1L)
                    .findFirst();
        }
    }

    /** The message that the user has picked from a scene. */
    record ById(long id) implements MessageChoice {
        @Override
        public Optional<Message> find(List<Message> delayed) {
            return delayed.stream().filter(message -> message.id() == id).findFirst();
        }
    }
}
