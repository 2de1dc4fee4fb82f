package io.ticketing.app.diagnosis.generator;

import java.util.List;
import java.util.Locale;

/**
 * A behaviour of clients or nodes, with random parameters for each seed. The ranges are based on how real systems
 * behave, not on the rules of the diagnosis. An operator who saw the data should identify an incident as its kind, and
 * a healthy story as healthy.
 */
interface Story {
    /** Returns the kinds that are correct as the first finding. A healthy story has none. */
    default List<String> kinds() {
        return List.of();
    }

    /** Returns other kinds that also apply to the incident, and may be listed first until the correct one appears. */
    default List<String> forerunners() {
        return List.of();
    }

    /** Returns how soon after its start the incident must be found. */
    default int secondsToFind() {
        return 30;
    }

    /** Adjusts the random setup if the story needs a particular one. */
    default Setup adjust(Setup drawn, Dice dice) {
        return drawn;
    }

    /**
     * Starts the clients and schedules the events. An incident calls {@link World#troubleBegins} when it first becomes
     * detectable.
     */
    void play(World world, Dice dice);

    default boolean isHealthy() {
        return kinds().isEmpty();
    }

    /** Returns the story's name, such as {@code hot-key} for {@code HotKeyStory}. */
    default String name() {
        return getClass()
                .getSimpleName()
                .replaceFirst("Story$", "")
                .replaceAll("(?<=.)(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }
}
