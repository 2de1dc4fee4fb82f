package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.client.ClientScope;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * Selects which statistics are computed for the views. Instances are immutable.
 *
 * @param window the time window of the statistics of keys, patterns, clients and blockers, and of the heat map
 * @param focus the key, owner id, connection or host whose timeline is wanted
 * @param opened the key that fills the window. Only one timeline is computed, so this one takes the place of {@code focus}
 * @param selected the key whose {@link KeyFacts} and queue length over time are wanted
 * @param client the client whose {@link ClientFacts} are wanted
 * @param declared what the table of names says about keys
 * @param examined the keys whose {@link HoldFacts} are wanted
 */
public record InsightQuery(
        TimeWindow window,
        Optional<Subject> focus,
        Optional<Subject> opened,
        Optional<Key> selected,
        Optional<ClientScope> client,
        DeclaredKeys declared,
        List<Key> examined) {

    /** The default query, which is used until a view changes it. */
    public static final InsightQuery DEFAULT = new InsightQuery(
            TimeWindow.FIVE_MINUTES,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            DeclaredKeys.NONE,
            List.of());

    /** Returns this query with another time window. */
    public InsightQuery withWindow(TimeWindow next) {
        return new InsightQuery(next, focus, opened, selected, client, declared, examined);
    }

    /** Returns a copy that asks for the timeline of another key, owner id, connection or host. */
    public InsightQuery withFocus(Subject next) {
        return new InsightQuery(window, Optional.of(next), opened, selected, client, declared, examined);
    }

    /** Returns this query with another opened key, or with none. */
    public InsightQuery withOpened(Optional<Subject> next) {
        return new InsightQuery(window, focus, next, selected, client, declared, examined);
    }

    /** Returns this query with another selected key, or with none. */
    public InsightQuery withSelected(Optional<Key> next) {
        return new InsightQuery(window, focus, opened, next, client, declared, examined);
    }

    /** Returns a copy that asks for the facts of another client, or of none. */
    public InsightQuery withClient(Optional<ClientScope> next) {
        return new InsightQuery(window, focus, opened, selected, next, declared, examined);
    }

    /** Returns a copy that asks for the {@link HoldFacts} of other keys. */
    public InsightQuery withExamined(List<Key> next) {
        return new InsightQuery(window, focus, opened, selected, client, declared, next);
    }

    /** Returns this query with another table of names. */
    public InsightQuery withDeclared(DeclaredKeys next) {
        return new InsightQuery(window, focus, opened, selected, client, next, examined);
    }
}
