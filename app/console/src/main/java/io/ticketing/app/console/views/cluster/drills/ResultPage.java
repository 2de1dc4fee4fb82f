package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.results.DrillRecord;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.history.Violation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/**
 * Shows the result of a drill: its chart, optionally compared with another drill, whether the locks behaved correctly,
 * the statistics and, on request, the method of measurement.
 */
final class ResultPage extends ScrollPane {
    private final Texts texts = Texts.forPackageOf(ResultPage.class);
    private final ResultColumns columns = new ResultColumns();
    private final DrillViewModel model;
    private final ComboBox<Optional<DrillRecord>> other;
    private final DrawingPane chart = new DrawingPane(builder -> renderer().draw(builder));
    private final Label regression = Labels.note("drill-regression", "drill-wrong");
    private final Label verdict = Labels.note("drill-verdict");
    private final VBox violations = new VBox(8);
    private final VBox details = new VBox(8);
    private final ToggleButton showMethod = new ToggleButton(texts.text("result.method"));
    private final Label method = Labels.note("drill-method", "hint");
    private Optional<DrillRecord> shown = Optional.empty();

    ResultPage(DrillViewModel model) {
        this.model = model;
        this.other =
                Inputs.list("drill-other", List.of(Optional.<DrillRecord>empty()), Optional.empty(), this::describe);
        other.valueProperty().addListener(_ -> chart.draw());
        Ems.prefWidth(other, 170);
        other.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(other, Priority.ALWAYS);
        other.setButtonCell(new ChosenDrillCell());
        Ems.prefHeight(chart, 120);
        chart.setMinHeight(USE_PREF_SIZE);
        MenuButton save = new MenuButton(texts.text("save"));
        for (ReportFormat format : ReportFormat.values()) {
            MenuItem item = new MenuItem(texts.text("save." + format));
            item.setOnAction(_ -> shown.ifPresent(kept -> save(kept, format)));
            save.getItems().add(item);
        }
        save.setMinWidth(USE_PREF_SIZE);
        verdict.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(verdict, Priority.ALWAYS);
        showMethod.setId("drill-show-method");
        Retranslation.bind(
                method.textProperty(),
                () -> showMethod.isSelected() ? DrillReportFormatter.LOCALIZED.method() : "",
                showMethod.selectedProperty());
        setContent(Panes.column(
                "drill-page",
                8,
                Panes.row(8, verdict, save),
                regression,
                violations,
                Labels.title(texts.text("strip.title")),
                chart,
                Panes.row(8, Labels.forControl(texts.text("compare"), other, "muted"), other),
                details,
                showMethod,
                method));
        violations.managedProperty().bind(Bindings.isNotEmpty(violations.getChildren()));
        setHbarPolicy(ScrollBarPolicy.NEVER);
        setFitToWidth(true);
        setVisible(false);
        getStyleClass().add("drill-result");
        Retranslation.onLanguageChange(this, () -> shown.ifPresent(this::fill));
    }

    private String describe(Optional<DrillRecord> drill) {
        return drill.map(columns::summary).orElseGet(() -> texts.text("compare.none"));
    }

    void show(DrillRecord kept) {
        shown = Optional.of(kept);
        other.getSelectionModel().selectFirst();
        other.getItems().remove(1, other.getItems().size());
        other.getItems()
                .addAll(model.results().stream()
                        .filter(each -> !each.equals(kept))
                        .map(Optional::of)
                        .toList());

        fill(kept);
        setVisible(true);
        setVvalue(0);
    }

    DrillChartRenderer renderer() {
        return new DrillChartRenderer(
                columns,
                Stream.concat(
                                shown.stream(),
                                Stream.ofNullable(other.getValue()).flatMap(Optional::stream))
                        .toList());
    }

    private void fill(DrillRecord kept) {
        DrillResult result = kept.result();
        OptionalDouble usual = kept.regressedFrom(model.results());
        regression.setText(
                usual.isEmpty()
                        ? ""
                        : texts.text("regression", DrillReportFormatter.LOCALIZED.millis(usual.getAsDouble())));
        showVerdict(result.verdict());
        violations
                .getChildren()
                .setAll(result.violations().stream().map(ResultPage::violation).toList());
        details.getChildren().setAll(Labels.title(texts.text("result.measurements")), statisticsGrid(result));
        chart.draw();
    }

    private void showVerdict(DrillVerdict soundness) {
        verdict.setText(DrillReportFormatter.LOCALIZED.verdict(soundness));
        verdict.getStyleClass().setAll("label", soundness == DrillVerdict.WRONG ? "drill-wrong" : "plain");
        verdict.setGraphic(
                switch (soundness) {
                    case SOUND -> Icons.of(MaterialDesignC.CHECK_CIRCLE, "mark-good");
                    case UNCHECKED -> Icons.of(MaterialDesignA.ALERT, "mark-warning");
                    case WRONG -> Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");
                });
    }

    private Node statisticsGrid(DrillResult result) {
        GridPane grid = new GridPane();
        grid.getStyleClass().add("facts");
        ColumnConstraints half = new ColumnConstraints();
        half.setPercentWidth(50);
        grid.getColumnConstraints().addAll(half, half);
        int row = 0;
        for (DrillReportFormatter.Line line : DrillReportFormatter.LOCALIZED.lines(result)) {
            String name =
                    Character.toUpperCase(line.name().charAt(0)) + line.name().substring(1);
            Label value = Labels.paragraph(line.value(), line.isBad() ? "drill-wrong" : "plain");
            value.setId("drill-figure-" + line.id());
            grid.addRow(row, Labels.paragraph(name, "fact-name"), value);
            row++;
        }
        return grid;
    }

    private static Node violation(Violation violation) {
        return new VBox(
                2,
                Labels.paragraph(Texts.localized(violation.rule().problem()), "drill-wrong"),
                Labels.paragraph(Texts.localized(violation.problem()), "plain"),
                Labels.paragraph(DrillReportFormatter.LOCALIZED.evidence(violation), "hex"));
    }

    private void save(DrillRecord kept, ReportFormat format) {
        new FileDialog(getScene().getWindow())
                .titled(texts.text("save." + format))
                .suggesting("drill." + format.name().toLowerCase(Locale.ROOT))
                .askToSave()
                .ifPresent(file -> model.save(kept, format, file));
    }

    /** Shows the drill that is chosen for comparison. Its summary may be cut, because the chart's legend repeats it. */
    private final class ChosenDrillCell extends ListCell<Optional<DrillRecord>> {
        ChosenDrillCell() {
            getStyleClass().add(Labels.CUT_AT_END);
        }

        @Override
        @SuppressWarnings("NullableOptional") // JavaFX passes null for an empty cell.
        protected void updateItem(@Nullable Optional<DrillRecord> drill, boolean empty) {
            super.updateItem(drill, empty);
            setText(drill == null ? "" : describe(drill));
        }
    }
}
