package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.Locale;

/**
 * A simulated behaviour of clients or nodes, either an incident or a healthy load, with random parameters for each
 * seed. The ranges are based on how real systems behave, not on the rules of the diagnosis. An operator who saw the
 * data should be able to name the incident, or to see that the load is healthy.
 */
public interface Story {
    /**
     * Returns the kinds of problem, such as {@code hot-key}, that are correct at the top of the diagnosis. A healthy
     * load has none.
     */
    default List<String> kinds() {
        return List.of();
    }

    /**
     * Returns other kinds of problem that also apply to the incident, and that the diagnosis may list first until the
     * correct one appears.
     */
    default List<String> allowedEarlierKinds() {
        return List.of();
    }

    /** Returns how soon after its start the diagnosis must report the incident. */
    default int secondsToFind() {
        return 30;
    }

    /** Adjusts the randomly chosen server configuration if this simulation needs a particular one. */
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

    /** Returns the name of this simulation, such as {@code hot-key} for {@code HotKeyStory}. */
    default String name() {
        return getClass()
                .getSimpleName()
                .replaceFirst("Story$", "")
                .replaceAll("(?<=.)(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }
}
