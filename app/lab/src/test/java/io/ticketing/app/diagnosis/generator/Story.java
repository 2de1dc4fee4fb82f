package io.ticketing.app.diagnosis.generator;

import java.util.List;
import java.util.Locale;

/**
 * Something that clients or nodes do, with numbers drawn anew for each seed. The ranges come from how real systems behave, and not from
 * the rules of the diagnosis: an operator who saw the data would name an incident by its kind, and would call a healthy story healthy.
 */
interface Story {
    /** The kinds that are right as the first finding. A healthy story has none. */
    default List<String> kinds() {
        return List.of();
    }

    /** Other kinds that are true of the incident too, and may stand first until the right one does. */
    default List<String> forerunners() {
        return List.of();
    }

    /** How soon after its start the trouble has to be found. */
    default int secondsToFind() {
        return 30;
    }

    /** Changes a random setup where the story needs a particular one. */
    default Setup adjust(Setup drawn, Dice dice) {
        return drawn;
    }

    /** Starts the clients and schedules what happens. An incident calls {@link World#troubleBegins} when it can first be seen. */
    void play(World world, Dice dice);

    default boolean isHealthy() {
        return kinds().isEmpty();
    }

    /** {@code HotKeyStory} is called {@code hot-key}. */
    default String name() {
        return getClass()
                .getSimpleName()
                .replaceFirst("Story$", "")
                .replaceAll("(?<=.)(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }
}
