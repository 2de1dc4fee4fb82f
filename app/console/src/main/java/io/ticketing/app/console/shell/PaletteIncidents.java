package io.ticketing.app.console.shell;

import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.views.overview.OverviewRange;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.PastFilter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Offers the incidents that the Overview's filter would find. Use it only on the JavaFX thread. */
record PaletteIncidents(Navigation navigation, OverviewViewModel overview) {
    private static final int MAX_FOUND = 5;
    private static final int NOTE_LENGTH = 40;
    private static final Texts texts = Texts.forPackageOf(PaletteIncidents.class);

    /** Returns a command for each of the open and the newest incidents that match, and one for all if there are more. */
    List<PaletteCommand> offer(String typed) {
        OverviewSnapshot snapshot = overview.situation();
        PastFilter filter = new PastFilter(typed, snapshot.lookup(), snapshot.now());
        List<IncidentList.Row> found =
                snapshot.list().since(snapshot.beginningOf(OverviewRange.MONTH)).incidents().stream()
                        .filter(row -> !typed.isEmpty() && filter.matches(row))
                        .toList();
        return Stream.concat(
                        found.stream().limit(MAX_FOUND).map(row -> one(row, snapshot.rows())),
                        found.size() > MAX_FOUND ? Stream.of(all(typed, found)) : Stream.empty())
                .toList();
    }

    private PaletteCommand one(IncidentList.Row row, IncidentRowFormatter rows) {
        IncidentRecord incident = row.incident();
        String note =
                row.notes().isEmpty() ? "" : rows.noteText(row.notes().getLast().shortened(NOTE_LENGTH));
        return command(
                texts.text("palette.found.incident", rows.subject(incident), rows.began(incident)),
                Stream.of(rows.title(incident), rows.state(incident), rows.team(incident), note)
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(" · ")),
                () -> navigation.showIncident(incident, overview));
    }

    private PaletteCommand all(String typed, List<IncidentList.Row> found) {
        long fromNanos = found.stream()
                .mapToLong(row -> row.incident().sinceNanos())
                .min()
                .orElseThrow();
        return command(
                texts.text("palette.found.all", found.size()), texts.text("palette.found.some", MAX_FOUND), () -> {
                    overview.revealMatches(typed, fromNanos);
                    navigation.views().open(Views.OVERVIEW);
                });
    }

    private static PaletteCommand command(String title, String note, Runnable action) {
        return new PaletteCommand(title, "", "", note, false, false, action);
    }
}
