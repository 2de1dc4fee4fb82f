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
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.VBox;

/** Shows what is known about a moment that the history does not have: its figures, and the incidents of that time. */
final class MomentCard extends VBox {
    private static final int MAX_ROWS = 3;

    private final Texts texts = Texts.forPackageOf(MomentCard.class);

    /** Creates the card. {@code reveal} leads to an incident in the list. */
    MomentCard(OverviewSnapshot snapshot, RangeCharts charts, ChartSpot spot, Consumer<IncidentRecord> reveal) {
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
        rows.stream().limit(MAX_ROWS).forEach(row -> show(row, snapshot, reveal));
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

    private void show(IncidentList.Row row, OverviewSnapshot snapshot, Consumer<IncidentRecord> reveal) {
        IncidentRecord incident = row.incident();
        IncidentRowFormatter words = new IncidentRowFormatter(snapshot.lookup(), snapshot.now());
        Hyperlink heading = new Hyperlink(texts.text(
                "moment.incident", words.subject(incident), words.began(incident), words.duration(incident)));
        heading.setMnemonicParsing(false);
        heading.setWrapText(true);
        heading.getStyleClass().add("link");
        heading.setOnAction(_ -> reveal.accept(incident));
        VBox lines = new VBox(heading);
        Stream.concat(
                        Stream.concat(
                                        Stream.of(words.harm(incident), words.total(incident)),
                                        words.causes(row).stream()
                                                .limit(MAX_ROWS)
                                                .map(cause -> cause.lead().plain()))
                                .filter(sentence -> !sentence.isEmpty()),
                        words.releaseSentences(row.releases()).stream().limit(MAX_ROWS))
                .distinct()
                .forEach(sentence -> lines.getChildren().add(Labels.paragraph(sentence)));
        getChildren().add(lines);
    }
}
