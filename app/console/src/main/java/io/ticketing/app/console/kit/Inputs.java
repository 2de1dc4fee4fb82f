package io.ticketing.app.console.kit;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextField;
import javafx.scene.input.TransferMode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.controlsfx.control.textfield.CustomTextField;
import org.controlsfx.control.textfield.TextFields;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/** Creates the input controls that several views use. Use it only on the JavaFX thread. */
public final class Inputs {
    private Inputs() {}

    /** Creates a drop-down list in which {@code first} is selected. */
    public static <T> ComboBox<T> list(String id, List<T> values, T first, Function<T, String> words) {
        ComboBox<T> box = new ComboBox<>();
        box.setId(id);
        box.getItems().setAll(values);
        box.setValue(first);
        box.setConverter(new LabelConverter<>(words));
        return box;
    }

    /** Creates a search field that fills the rest of its row. Enter and Down lead into the list below it. */
    public static TextField filter(String id, String prompt) {
        CustomTextField filter = (CustomTextField) TextFields.createClearableTextField();
        filter.setId(id);
        filter.setPromptText(prompt);
        filter.setAccessibleText(prompt);
        filter.setLeft(Icons.of(MaterialDesignM.MAGNIFY, "filter-icon"));
        HBox.setHgrow(filter, Priority.ALWAYS);
        Ems.minWidth(filter, 90);
        FilterKeys.markAsFilter(filter);
        FilterKeys.leadIntoList(filter);
        return filter;
    }

    /** Lets the user drop files on the node. {@code dropped} always receives at least one file. */
    public static void acceptFiles(Node node, Consumer<List<Path>> dropped) {
        node.setOnDragOver(event -> {
            if (event.getDragboard().hasFiles()) {
                event.acceptTransferModes(TransferMode.COPY);
            }
            event.consume();
        });
        node.setOnDragDropped(event -> {
            List<Path> files =
                    event.getDragboard().getFiles().stream().map(File::toPath).toList();
            if (!files.isEmpty()) {
                dropped.accept(files);
            }
            event.setDropCompleted(!files.isEmpty());
            event.consume();
        });
    }

    /** Keeps the field as wide as the number in it, because fencing tokens differ in their last digits. */
    public static void fitToNumber(TextField field) {
        int maxDigits = 20;
        field.minWidthProperty()
                .bind(Bindings.createDoubleBinding(
                        // One more digit leaves room for the caret.
                        () -> Fonts.width("0".repeat(Math.min(field.getLength(), maxDigits) + 1), field.getFont())
                                + field.snappedLeftInset()
                                + field.snappedRightInset(),
                        field.lengthProperty(),
                        field.fontProperty(),
                        field.insetsProperty()));
    }
}
