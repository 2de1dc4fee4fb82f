package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FileDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.file.PathText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.TextField;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** A row in which the user types or chooses a recording file.  */
final class FileRow extends HBox {
    private final Texts texts;
    private final TextField field = new TextField();
    private final boolean isNew;

    /**
     * Creates an empty row.
     *
     * @param id the id of the field; the button's id is {@code id-choose}
     * @param label the text before the field
     * @param isNew whether the file is to be created rather than opened
     */
    FileRow(Texts texts, String id, String label, boolean isNew) {
        super(8);
        this.texts = texts;
        this.isNew = isNew;
        setAlignment(Pos.CENTER_LEFT);
        field.setId(id);
        field.setPromptText(texts.text("file.prompt"));
        field.setMinWidth(0);
        HBox.setHgrow(field, Priority.ALWAYS);
        Button choose = Buttons.of(id + "-choose", texts.text("choose"), this::choose);
        choose.disableProperty().bind(field.disabledProperty());
        getChildren().addAll(Labels.forControl(label, field), field, choose);
    }

    private void choose() {
        FileDialog dialog = new FileDialog(getScene().getWindow())
                .offering(texts.text("files"), "*.rec", "*.rec.1")
                .offering(texts.text("files.all"), "*");
        (isNew ? dialog.askToSave() : dialog.askToOpen()).ifPresent(this::set);
    }

    void set(Path file) {
        field.setText(file.toString());
    }

    Path path() {
        return PathText.readPasted(field.getText());
    }

    /** Returns whether the typed text is empty or is not a valid path on this system. */
    BooleanBinding isUnusable() {
        return Bindings.createBooleanBinding(() -> !isName(field.getText()), field.textProperty());
    }

    private static boolean isName(String text) {
        try {
            return !PathText.readPasted(text).toString().isEmpty();
        } catch (InvalidPathException _) {
            return false;
        }
    }

    void onEnter(Runnable action) {
        field.setOnAction(_ -> {
            if (isName(field.getText())) {
                action.run();
            }
        });
    }

    void lock(boolean isLocked) {
        field.setDisable(isLocked);
    }
}
