package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.views.overview.ActivityCharts.Metric;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.scene.layout.VBox;

/** Shows what is known about a moment that the history does not have: its figures, and the incidents of that time. */
final class MomentCard extends VBox {
    private static final int MAX_ROWS = 3;

    private final Texts texts = Texts.forPackageOf(MomentCard.class);

    MomentCard(OverviewSnapshot snapshot, RangeCharts charts, ChartSpot spot) {
        setId("moment-card");
        // The lines about an incident say more than its marker.
        boolean isIncident = spot.note()
                .filter(note -> note.symbol() == MarkerSymbol.INCIDENT)
                .isPresent();
        getChildren()
                .add(Labels.paragraph(isIncident ? charts.time(spot.wallMillis()) : spot.words(charts), "strip-title"));
        boolean hasFigures = !Double.isNaN(charts.valueAt(Metric.WAITING, spot.wallMillis()));
        getChildren().add(Labels.paragraph(texts.text(hasFigures ? "moment.gone" : "moment.unknown"), "hint"));
        if (hasFigures) {
            FigureRow figures = new FigureRow("moment-figures");
            figures.show(Stream.of(Metric.values())
                    .map(metric -> new Figure(
                            metric.title(),
                            ActivityCharts.formatValue(metric, charts.valueAt(metric, spot.wallMillis())),
                            ""))
                    .toList());
            getChildren().add(figures);
        }
        long atNanos = snapshot.now().nanosAt(spot.wallMillis());
        IncidentList list = snapshot.insight().list();
        List<IncidentList.Row> rows = incidentsAt(list, atNanos);
        rows.stream().limit(MAX_ROWS).forEach(row -> show(row, snapshot));
        if (rows.size() > MAX_ROWS) {
            getChildren().add(Labels.paragraph(texts.text("moment.more", rows.size() - MAX_ROWS), "hint"));
        } else if (rows.isEmpty()) {
            getChildren()
                    .add(Labels.paragraph(
                            texts.text(list.watched().includes(atNanos) ? "moment.calm" : "moment.unwatched")));
        }
    }

    /** Returns the incidents that were open during the minute from this instant, whose figures the card shows. */
    static List<IncidentList.Row> incidentsAt(IncidentList list, long atNanos) {
        return list.incidents().stream()
                .filter(row -> row.incident().sinceNanos() < atNanos + TimeUnit.MINUTES.toNanos(1)
                        && (row.incident().state().isOpen() || row.incident().knownNanos() >= atNanos))
                .toList();
    }

    private void show(IncidentList.Row row, OverviewSnapshot snapshot) {
        IncidentRecord incident = row.incident();
        IncidentRowFormatter words = new IncidentRowFormatter(snapshot.lookup(), snapshot.now());
        String heading =
                texts.text("moment.incident", words.subject(incident), words.began(incident), words.duration(incident));
        VBox lines = new VBox(Labels.paragraph(heading, "strip-title"));
        Stream.concat(
                        Stream.of(words.harm(incident), words.cause(incident)),
                        words.releaseSentences(row.releases()).stream().limit(MAX_ROWS))
                .distinct()
                .forEach(sentence -> lines.getChildren().add(Labels.paragraph(sentence)));
        getChildren().add(lines);
    }
}
