package io.ticketing.app.ui.keys;

import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.words.Texts;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Says which keys another view has narrowed the table to. Pressing it shows all keys again. */
final class ScopeChip extends HBox {
    private static final double MAX_WIDTH = 240;

    ScopeChip(KeysViewModel model) {
        Texts texts = Texts.beside(ScopeChip.class);
        ToggleButton chip = new ToggleButton("", Icons.of(MaterialDesignC.CLOSE));
        chip.setId("key-scope");
        chip.setContentDisplay(ContentDisplay.RIGHT);
        // The title may be a key, in which an underscore is just a character.
        chip.setMnemonicParsing(false);
        chip.setTooltip(new Tooltip(texts.text("scope.hint")));
        chip.setMinWidth(Region.USE_PREF_SIZE);
        Ems.maxWidth(chip, MAX_WIDTH);
        chip.setOnAction(_ -> model.leaveScope());
        model.scopeProperty().addListener((_, _, scope) -> {
            chip.setText(scope == null ? "" : scope.title());
            chip.setSelected(scope != null);
        });
        getChildren().add(chip);
        getStyleClass().add("chips");
        visibleProperty().bind(model.scopeProperty().isNotNull());
        managedProperty().bind(visibleProperty());
    }
}
