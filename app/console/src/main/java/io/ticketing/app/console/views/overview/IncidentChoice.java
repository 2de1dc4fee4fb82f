package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.connection.Target;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;

/** Knows what the toolbar's "Save incident" saves, and passes it the requests of cards and rows. Use it only on the JavaFX thread. */
public final class IncidentChoice {
    private final Supplier<OverviewSnapshot> situation;
    private final ObservableValue<OverviewRange> range;
    private Optional<Chosen> chosen = Optional.empty();
    private Runnable onChange = () -> {};
    private Consumer<ReportTopic> onSave = _ -> {};

    private record Chosen(String id, Target server, long atNanos) {
        /** An incident that has begun since then is more urgent than a row that was left open. */
        boolean holdsIn(OverviewSnapshot snapshot) {
            return snapshot.state().target().filter(server::isSameServerAs).isPresent()
                    && snapshot.list().open().stream()
                            .noneMatch(row -> row.incident().sinceNanos() > atNanos);
        }
    }

    public IncidentChoice(Supplier<OverviewSnapshot> situation, ObservableValue<OverviewRange> range) {
        this.situation = situation;
        this.range = range;
        range.addListener((_, _, _) -> onChange.run());
    }

    /** Sets who is told when {@link #topic} may have changed, and who saves what a card or a row asks for. */
    public void listen(Runnable changed, Consumer<ReportTopic> save) {
        onChange = changed;
        onSave = save;
    }

    /** Returns the incident that was chosen last, or else the first card's, the newest of the range, or the first warning. */
    public ReportTopic topic() {
        OverviewSnapshot snapshot = situation.get();
        List<IncidentList.Row> rows =
                snapshot.list().since(snapshot.beginningOf(range.getValue())).incidents();
        List<Trouble> cards = snapshot.troubles();
        return chosen.filter(known -> known.holdsIn(snapshot))
                .flatMap(known -> rows.stream()
                        .filter(row -> row.incident().id().equals(known.id()))
                        .findFirst())
                .or(() -> cards.stream().flatMap(card -> card.row().stream()).findFirst())
                .or(() -> rows.stream()
                        .max(Comparator.comparingLong(row -> row.incident().sinceNanos())))
                .<ReportTopic>map(ReportTopic.OfIncident::new)
                .or(() -> cards.stream()
                        .filter(card -> card.severity() != Severity.NOTICE)
                        .findFirst()
                        .map(IncidentChoice::topicOf))
                .orElseGet(ReportTopic.LastHour::new);
    }

    private static ReportTopic topicOf(Trouble trouble) {
        return trouble.row()
                .<ReportTopic>map(ReportTopic.OfIncident::new)
                .orElseGet(() -> new ReportTopic.OfFinding(trouble.finding(), trouble.releases()));
    }

    /** Notes that the user has turned to an incident, or away from it. */
    void setChosen(String id, boolean isChosen) {
        OverviewSnapshot snapshot = situation.get();
        chosen = isChosen
                ? snapshot.state()
                        .target()
                        .map(server -> new Chosen(id, server, snapshot.now().nowNanos()))
                : chosen.filter(known -> !known.id().equals(id));
        onChange.run();
    }

    void save(Trouble trouble) {
        trouble.incident().ifPresent(incident -> setChosen(incident.id(), true));
        onSave.accept(topicOf(trouble));
    }

    /** Follows a new snapshot. */
    void refresh() {
        chosen = chosen.filter(known -> known.holdsIn(situation.get()));
        onChange.run();
    }
}
