package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The navigation callbacks of the overview. Call them on the JavaFX thread.
 *
 * @param keys shows the keys of a finding
 * @param step performs the action recommended for a finding, except for showing the affected keys
 * @param isPossible returns whether such an action can currently be performed in this window
 * @param node shows the node with the given client address
 * @param moment goes to the given time of the window's monotonic clock, and selects the key if there is one
 * @param hasMoment returns whether the history or the recording has such a time, so that {@code moment} can go there
 * @param exactMoment is like {@code moment}, but never shows another time or an error
 * @param thresholds opens the editor for alarm thresholds
 * @param choice saves an incident, and knows which one the toolbar saves
 * @param answers empty if findings cannot be answered in this window
 */
public record OverviewRoutes(
        Consumer<Finding> keys,
        Consumer<NextStep> step,
        Predicate<NextStep> isPossible,
        Consumer<HostPort> node,
        BiConsumer<Optional<Key>, Long> moment,
        LongPredicate hasMoment,
        ExactMoment exactMoment,
        Runnable thresholds,
        IncidentChoice choice,
        Optional<FindingAnswers> answers) {

    /** Goes to a time that the history reaches, and runs {@code lacking} instead if that turns out to have a gap there. */
    public interface ExactMoment {
        void goTo(Optional<Key> key, long atNanos, Runnable lacking);
    }
}
