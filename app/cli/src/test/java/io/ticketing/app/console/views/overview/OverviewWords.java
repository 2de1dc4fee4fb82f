package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.Past;
import io.ticketing.app.operations.analysis.incidents.PastGroup;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives tests in other packages what the Overview says about incidents, without a window. */
public final class OverviewWords {
    private OverviewWords() {}

    /** A card or a row of the list. Its figures are listed by their labels. */
    public record Entry(
            String subject,
            String state,
            String began,
            String last,
            Map<String, String> figures,
            List<IncidentRowFormatter.Cause> causes) {}

    public static List<Entry> cards(OverviewSnapshot snapshot) {
        IncidentRowFormatter rows = snapshot.rows();
        return snapshot.troubles().stream()
                .filter(Trouble::isOpenIncident)
                .map(trouble -> {
                    IncidentRecord incident = trouble.incident().orElseThrow();
                    return new Entry(
                            rows.subject(incident),
                            rows.state(incident),
                            rows.began(incident),
                            rows.last(incident),
                            FindingFigures.of(trouble, 0, true, "").stream()
                                    .collect(Collectors.toMap(Figure::label, Figure::value)),
                            rows.causes(trouble.row().orElseThrow()));
                })
                .toList();
    }

    public static List<Entry> pastRows(OverviewSnapshot snapshot) {
        return Past.incidents(snapshot.list()).stream()
                .map(past -> {
                    IncidentList.Row row = ((Past.OfIncident) past).row();
                    PastCells cells = new PastCells(PastGroup.of(List.of(past)), snapshot, OverviewRange.HOUR);
                    return new Entry(
                            cells.get(PastColumn.SUBJECT).text(),
                            cells.state(),
                            cells.get(PastColumn.BEGAN).text(),
                            snapshot.rows().last(row.incident()),
                            Map.of("Failed", cells.get(PastColumn.FAILED).text()),
                            snapshot.rows().causes(row));
                })
                .toList();
    }

    public static String headline(OverviewSnapshot snapshot) {
        return Verdict.sentence(snapshot).text().plain();
    }
}
