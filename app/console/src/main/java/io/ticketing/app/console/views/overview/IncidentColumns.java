package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.observer.proto.NamedHost;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The columns for exporting incidents. */
final class IncidentColumns extends Columns<IncidentList.Row> {
    IncidentColumns(IncidentRowFormatter rows) {
        field("state", row -> new Cell.Text(row.incident().state().name().toLowerCase(Locale.ROOT)));
        field("subject", row -> Cell.text(row.incident().subject()));
        field("since", (row, now) -> now.time(row.incident().sinceNanos()));
        field(
                "until",
                (row, now) -> row.incident().state() == IncidentRecord.State.ENDED
                        ? now.time(row.incident().lastNanos())
                        : Cell.NOTHING);
        field(
                "kind",
                row -> row.incident()
                        .cause()
                        .map(cause -> Cell.text(cause.kind().id()))
                        .orElse(Cell.NOTHING));
        field("failed", row -> new Cell.Whole(row.incident().cost().failed()));
        field("team", row -> Cell.text(rows.teamOf(row.incident())));
        field("sufferers", row -> hosts(row.incident().sufferers()));
        field("culprits", row -> hosts(row.incident().culprits()));
        field("harm", row -> Cell.text(rows.harm(row.incident())));
        field("cause", row -> Cell.text(rows.cause(row.incident())));
        field("releases", row -> Cell.text(String.join(" ", rows.releaseSentences(row.releases()))));
        field("notes", row -> Cell.text(row.notes().stream().map(rows::note).collect(Collectors.joining(" "))));
    }

    private static Cell hosts(List<NamedHost> all) {
        return new Cell.Texts(all.stream().map(NamedHost::getHost).toList());
    }
}
