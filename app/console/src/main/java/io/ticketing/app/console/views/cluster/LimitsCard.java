package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/** A card that shows, for each limit of a server, how much of it is used, as numbers and as a bar. */
final class LimitsCard extends Card {
    private static final PseudoClass NEAR = PseudoClass.getPseudoClass("near");

    private final Texts texts = Texts.forPackageOf(LimitsCard.class);
    private final GridPane grid = new GridPane();
    private final List<Line> lines = new ArrayList<>();

    private record Line(Label name, Label amount, ProgressBar bar, Label percent, Label warning) {}

    LimitsCard() {
        setId("server-limits");
        grid.getStyleClass().add("facts");
        getChildren().addAll(Labels.title(texts.text("card.limits")), grid);
    }

    void show(List<ServerSummary.Usage> limits) {
        for (int row = 0; row < limits.size(); row++) {
            if (row == lines.size()) {
                lines.add(createLine(row));
            }
            show(lines.get(row), limits.get(row));
        }
    }

    private void show(Line line, ServerSummary.Usage usage) {
        int percent = (int) (100 * usage.share().orElse(0));
        line.name().setText(usage.name());
        line.amount().setText(usage.amount());
        line.bar().setProgress(percent / 100.0);
        line.bar().setVisible(usage.share().isPresent());
        line.bar().setAccessibleText(usage.name());
        line.bar().pseudoClassStateChanged(NEAR, !usage.warning().isEmpty());
        line.percent().setText(usage.share().isPresent() ? Formats.share(percent / 100.0) : "");
        line.warning().setText(usage.warning());
    }

    private Line createLine(int row) {
        Line line = new Line(
                Labels.uncut("", "fact-name"),
                Labels.uncut(""),
                new ProgressBar(0),
                Labels.of("", "figure", "usage-percent"),
                Labels.uncut("", "warning-text"));
        line.bar().setMaxWidth(Double.MAX_VALUE);
        GridPane.setHgrow(line.bar(), Priority.ALWAYS);
        GridPane.setHalignment(line.amount(), HPos.RIGHT);
        grid.addRow(row, line.name(), line.amount(), line.bar(), line.percent(), line.warning());
        return line;
    }
}
