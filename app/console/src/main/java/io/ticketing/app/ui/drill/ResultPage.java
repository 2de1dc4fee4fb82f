package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillResult;
import io.ticketing.app.drill.ReportText;
import io.ticketing.app.drill.Soundness;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Texts;
import io.ticketing.history.OperationText;
import io.ticketing.history.Violation;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** What a drill came to: whether all was right, the figures, what was wrong, and how it was measured. */
final class ResultPage extends ScrollPane {
    private final Texts texts;
    private final VBox page = Panes.column("drill-page", 10);
    private final Label note = Labels.note("drill-note", "hint");
    private final Button save;
    private Optional<DrillResult> shown = Optional.empty();

    /** @param saving asks where to, and saves */
    ResultPage(Texts texts, Runnable saving) {
        this.texts = texts;
        save = Buttons.of("drill-save", texts.text("save"), saving);
        setContent(page);
        setFitToWidth(true);
        getStyleClass().add("drill-result");
        Retranslation.whenDone(this, () -> shown.ifPresent(this::fill));
    }

    void show(Optional<DrillResult> result, String noteText) {
        note.setText(noteText);
        setVisible(result.isPresent());
        if (!result.equals(shown)) {
            shown = result;
            result.ifPresent(this::fill);
            setVvalue(0);
        }
    }

    private void fill(DrillResult result) {
        page.getChildren().setAll(head(result));
        result.violations().forEach(violation -> page.getChildren().add(violation(violation)));
        page.getChildren()
                .addAll(
                        figures(result),
                        heading("result.method"),
                        Labels.paragraph(ReportText.SPOKEN.method(), "hint"));
    }

    private Node head(DrillResult result) {
        Label verdict = verdict(result.soundness());
        verdict.setId("drill-verdict");
        verdict.setWrapText(true);
        verdict.setMinWidth(0);
        return new VBox(4, new HBox(8, verdict, Panes.spacer(), save), note);
    }

    private Label verdict(Soundness soundness) {
        return switch (soundness) {
            case SOUND -> verdict("result.sound", Icons.of(MaterialDesignC.CHECK_CIRCLE, "mark-good"), "drill-sound");
            case UNCHECKED ->
                verdict("result.unchecked", Icons.of(MaterialDesignA.ALERT, "mark-warning"), "warning-text");
            case WRONG -> verdict("result.wrong", Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm"), "drill-wrong");
        };
    }

    private Label verdict(String name, Node icon, String styleClass) {
        Label verdict = new Label(texts.text(name), icon);
        verdict.getStyleClass().add(styleClass);
        return verdict;
    }

    private Node figures(DrillResult result) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("facts");
        int row = 0;
        for (ReportText.Line line : ReportText.SPOKEN.lines(result)) {
            String name =
                    Character.toUpperCase(line.name().charAt(0)) + line.name().substring(1);
            Label value = Labels.paragraph(line.value(), line.isBad() ? "drill-wrong" : "plain");
            value.setId("drill-figure-" + line.id());
            GridPane.setHgrow(value, Priority.ALWAYS);
            grid.addRow(row, Labels.uncut(name, "fact-name"), value);
            row++;
        }
        return grid;
    }

    private Node violation(Violation violation) {
        long origin = violation.evidence().getFirst().callNanos();
        Label title = Labels.paragraph(Texts.said(violation.rule().problem()), "drill-wrong");
        Label evidence = Labels.paragraph(
                violation.evidence().stream()
                        .map(operation -> OperationText.line(operation, origin))
                        .collect(Collectors.joining("\n")),
                "hex");
        return new VBox(2, title, Labels.paragraph(Texts.said(violation.problem()), "plain"), evidence);
    }

    private Label heading(String name) {
        return Labels.of(texts.text(name), "details-heading");
    }
}
