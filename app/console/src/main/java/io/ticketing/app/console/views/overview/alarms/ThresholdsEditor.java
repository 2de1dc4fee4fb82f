package io.ticketing.app.console.views.overview.alarms;

import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.operations.analysis.alarms.AlarmFormatter;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser;
import io.ticketing.app.operations.analysis.alarms.ThresholdParser.Reading;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;
import org.controlsfx.control.SegmentedButton;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Lists each threshold as a button that removes it, next to its meaning, and has a field for another threshold. */
public final class ThresholdsEditor extends VBox {
    private static final PseudoClass PROBLEM = PseudoClass.getPseudoClass("problem");

    private final Texts texts = Texts.forPackageOf(ThresholdsEditor.class);
    private final AlarmFormatter formatter = new AlarmFormatter();
    private final ThresholdsForm form;
    private final GridPane list = new GridPane(12, 8);
    private final ObjectProperty<ThresholdsForm.Scope> scope = new SimpleObjectProperty<>();
    private final TextField field = new TextField();
    private final Button add = new Button(texts.text("add"));
    private final CheckBox notifyBox = new CheckBox(texts.text("tell"));
    private final Label feedback = Labels.paragraph("");

    public ThresholdsEditor(ThresholdsForm form) {
        super(12);
        form.syncWithSettings();
        this.form = form;
        scope.set(form.scopeProperty().get());
        scope.addListener((_, _, next) -> form.scopeProperty().set(next));
        SegmentedButton scopes = Segments.of("alarms", this::nameOf, scope);
        // Server-specific thresholds can only be edited while a server is shown.
        scopes.setDisable(form.target().isEmpty());
        getStyleClass().add("thresholds");
        ColumnConstraints meanings = new ColumnConstraints();
        meanings.setHgrow(Priority.ALWAYS);
        list.getColumnConstraints().addAll(new ColumnConstraints(), meanings);
        feedback.setId("threshold-said");
        prepareField();
        notifyBox.setId("alarms-tell");
        notifyBox.setSelected(!form.isQuiet());
        notifyBox.selectedProperty().addListener((_, _, told) -> form.setQuiet(!told));
        notifyBox.setWrapText(true);
        notifyBox.setMinHeight(USE_PREF_SIZE);
        add.setMinWidth(USE_PREF_SIZE);
        HBox.setHgrow(field, Priority.ALWAYS);
        getChildren()
                .addAll(
                        Labels.paragraph(texts.text("intro")),
                        scopes,
                        list,
                        Panes.row(8, field, add),
                        feedback,
                        notifyBox);
        Retranslation.onLanguageChange(this, this::showChips);
        showChips();
    }

    /**
     * Keeps the editor in sync with the form until the subscription ends. {@code resized} runs whenever the editor may
     * need another height.
     */
    public Subscription follow(Runnable resized) {
        return Subscription.combine(
                form.thresholdTexts().subscribe(() -> {
                    showChips();
                    resized.run();
                }),
                form.typedProperty().subscribe(typed -> {
                    if (!typed.equals(field.getText())) {
                        field.setText(typed);
                    }
                    validate();
                    resized.run();
                }));
    }

    public void focusField() {
        field.requestFocus();
    }

    private void prepareField() {
        field.setId("threshold-field");
        field.setPromptText(texts.text("field.prompt"));
        field.setAccessibleText(texts.text("field"));
        field.textProperty().addListener((_, _, typed) -> form.typedProperty().set(typed));
        field.setOnAction(_ -> form.add());
        add.setId("threshold-add");
        add.setOnAction(_ -> form.add());
    }

    private String nameOf(ThresholdsForm.Scope choice) {
        return switch (choice) {
            case EVERYWHERE -> texts.text("scope.everywhere");
            case HERE -> texts.text("scope.here");
        };
    }

    private void showChips() {
        list.getChildren().clear();
        int row = 0;
        for (String written : form.thresholdTexts()) {
            list.addRow(row++, chip(written), meaning(written));
        }
        validate();
    }

    private Node chip(String written) {
        Button chip = new Button(written, Icons.of(MaterialDesignC.CLOSE));
        chip.setMnemonicParsing(false);
        chip.setContentDisplay(ContentDisplay.RIGHT);
        chip.getStyleClass().add("threshold");
        chip.setMinWidth(USE_PREF_SIZE);
        chip.pseudoClassStateChanged(PROBLEM, ThresholdParser.read(written) instanceof Reading.Unreadable);
        chip.setTooltip(new Tooltip(texts.text("takeback.hint")));
        chip.setAccessibleText(texts.text("takeback", written));
        chip.setOnAction(_ -> {
            form.removeForEditing(written);
            field.requestFocus();
            field.end();
        });
        return ClickGuard.protect(chip);
    }

    private Label meaning(String written) {
        return switch (ThresholdParser.read(written)) {
            case Reading.Valid readable -> Labels.paragraph(formatter.meaning(readable.threshold()), "hint");
            case Reading.Unreadable unreadable -> Labels.paragraph(formatter.problem(unreadable), "problem");
        };
    }

    private void validate() {
        Optional<Reading> reading = form.reading();
        boolean isReadable = reading.orElse(null) instanceof Reading.Valid;
        boolean isWrong = reading.isPresent() && !isReadable;
        add.setDisable(!isReadable || form.isFull());
        field.pseudoClassStateChanged(PROBLEM, isWrong);
        feedback.getStyleClass().setAll("label", isWrong ? "problem" : "hint");
        feedback.setText(reading.map(this::describe).orElseGet(() -> texts.text("examples", ThresholdParser.EXAMPLES)));
    }

    private String describe(Reading reading) {
        return switch (reading) {
            case Reading.Valid readable when !form.isFull() -> formatter.meaning(readable.threshold());
            case Reading.Valid _ -> texts.text("full", ThresholdsForm.MAX);
            case Reading.Unreadable unreadable -> formatter.problem(unreadable);
        };
    }
}
