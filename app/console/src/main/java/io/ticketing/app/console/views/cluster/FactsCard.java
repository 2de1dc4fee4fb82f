package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Labels;
import java.util.ArrayList;
import java.util.List;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** A card with a title and a list of named values. */
final class FactsCard extends Card {
    private final GridPane grid = new GridPane();
    private final List<Line> lines = new ArrayList<>();
    private final String[] valueStyles;

    private record Line(Label name, Label value) {}

    FactsCard(String id, String title, HPos valueAlignment, String... valueStyles) {
        this.valueStyles = valueStyles;
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        values.setHalignment(valueAlignment);
        grid.getColumnConstraints().addAll(new ColumnConstraints(), values);
        grid.getStyleClass().add("facts");
        setId(id);
        getChildren().addAll(Labels.title(title), grid);
    }

    void show(List<ServerSummary.Fact> facts) {
        if (lines.size() != facts.size()) {
            createLines(facts.size());
        }
        for (int row = 0; row < facts.size(); row++) {
            lines.get(row).name().setText(facts.get(row).name());
            lines.get(row).value().setText(facts.get(row).value());
        }
    }

    private void createLines(int count) {
        lines.clear();
        grid.getChildren().clear();
        for (int row = 0; row < count; row++) {
            Line line = new Line(Labels.uncut("", "fact-name"), Labels.of("", valueStyles));
            lines.add(line);
            grid.addRow(row, line.name(), line.value());
        }
    }
}
