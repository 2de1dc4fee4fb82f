package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.layout.VBox;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/** Shows the latest notes on an incident, the oldest of them first, and counts the others. It takes no space without any. */
final class NoteList extends VBox {
    private final Texts texts = Texts.forPackageOf(NoteList.class);
    private List<Line> shown = List.of();
    private String shownEarlier = "";

    private record Line(String origin, String text) {}

    NoteList() {
        getStyleClass().add("note-list");
        setVisible(false);
        managedProperty().bind(visibleProperty());
    }

    void show(List<IncidentNote> notes, int limit, IncidentRowFormatter rows) {
        int hidden = Math.max(0, notes.size() - limit);
        String earlier = hidden == 0 ? "" : texts.text("notes.earlier", hidden);
        List<Line> lines = notes.stream()
                .skip(hidden)
                .map(note -> new Line(rows.noteOrigin(note), rows.noteText(note)))
                .toList();
        if (!lines.equals(shown) || !earlier.equals(shownEarlier)) {
            shown = lines;
            shownEarlier = earlier;
            getChildren().setAll(Labels.paragraph(earlier, "hint"));
            lines.forEach(line -> getChildren().add(flowOf(line)));
            setVisible(!lines.isEmpty());
        }
    }

    private static TextFlow flowOf(Line line) {
        Text origin = new Text(line.origin().concat(" "));
        Text text = new Text(line.text());
        origin.getStyleClass().add("note-origin");
        text.getStyleClass().add("note-text");
        TextFlow flow = new TextFlow(origin, text);
        flow.setAccessibleText(origin.getText().concat(line.text()));
        return flow;
    }
}
