package io.ticketing.app.console.pages.connect;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** A group of labeled fields that stays hidden until the user or the form opens it. */
final class FormSection extends Card {
    private static final double LABEL_WIDTH = 130;

    private final ToggleButton header;
    private final VBox rows = new VBox(8);

    /** Creates a closed section. The summary beside the title says what is inside. */
    FormSection(String id, String title, String summary) {
        getStyleClass().add("form-section");
        header = new ToggleButton(title);
        header.setId(id);
        header.setMinWidth(USE_PREF_SIZE);
        header.getStyleClass().add("section-header");
        header.graphicProperty()
                .bind(header.selectedProperty()
                        .map(isOpen ->
                                Icons.of(isOpen ? MaterialDesignC.CHEVRON_DOWN : MaterialDesignC.CHEVRON_RIGHT)));
        Label contents = Labels.paragraph(summary, "hint");
        contents.setOnMouseClicked(_ -> header.fire());
        HBox.setHgrow(contents, Priority.ALWAYS);
        rows.getStyleClass().add("section-rows");
        rows.visibleProperty().bind(header.selectedProperty());
        rows.managedProperty().bind(rows.visibleProperty());
        getChildren().addAll(Panes.row(8, header, contents), rows);
    }

    /** Adds a row whose label names {@code field}. Any further nodes are stacked below the field. Returns the row, which takes no space while it is hidden. */
    Node addRow(String label, Node field, Node... below) {
        Label name = Labels.wrapped(label, "field-name");
        name.setLabelFor(field);
        Ems.minWidth(name, LABEL_WIDTH);
        Ems.prefWidth(name, LABEL_WIDTH);
        VBox content = new VBox(4, field);
        content.getChildren().addAll(below);
        HBox.setHgrow(content, Priority.ALWAYS);
        HBox row = new HBox(8, name, content);
        row.managedProperty().bind(row.visibleProperty());
        rows.getChildren().add(row);
        return row;
    }

    void setOpen(boolean isOpen) {
        header.setSelected(isOpen);
    }

    /** Opens the section if the condition holds, and otherwise leaves it as it is. */
    void openIf(boolean condition) {
        if (condition) {
            setOpen(true);
        }
    }
}
