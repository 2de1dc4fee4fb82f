package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/**
 * Selects which statistics are computed for the views. Instances are immutable.
 *
 * @param window the time window of the statistics of keys, patterns and clients, and of the heat map
 * @param focus the key, owner id, connection or host whose timeline is wanted
 * @param selected the key whose queue length over time is wanted
 * @param declared what the table of names says about keys
 * @param examined the keys whose {@link HoldFacts} are wanted
 */
public record InsightQuery(
        TimeWindow window, Optional<Subject> focus, Optional<Key> selected, DeclaredKeys declared, List<Key> examined) {

    /** The default query, which is used until a view changes it. */
    public static final InsightQuery DEFAULT =
            new InsightQuery(TimeWindow.FIVE_MINUTES, Optional.empty(), Optional.empty(), DeclaredKeys.NONE, List.of());

    /** Returns this query with another time window. */
    public InsightQuery withWindow(TimeWindow next) {
        return new InsightQuery(next, focus, selected, declared, examined);
    }

    /** Returns a copy that asks for the timeline of another key, owner id, connection or host. */
    public InsightQuery withFocus(Subject next) {
        return new InsightQuery(window, Optional.of(next), selected, declared, examined);
    }

    /** Returns this query with another selected key, or with none. */
    public InsightQuery withSelected(Optional<Key> next) {
        return new InsightQuery(window, focus, next, declared, examined);
    }

    /** Returns a copy that asks for the {@link HoldFacts} of other keys. */
    public InsightQuery withExamined(List<Key> next) {
        return new InsightQuery(window, focus, selected, declared, next);
    }

    /** Returns this query with another table of names. */
    public InsightQuery withDeclared(DeclaredKeys next) {
        return new InsightQuery(window, focus, selected, next, examined);
    }
}
