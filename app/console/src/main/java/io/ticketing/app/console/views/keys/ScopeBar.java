package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows which keys another view has narrowed the table to. Pressing the bar's button shows all keys again. */
final class ScopeBar extends Toolbar {
    ScopeBar(KeysViewModel model) {
        Texts texts = Texts.forPackageOf(ScopeBar.class);
        ToggleButton chip = new ToggleButton("", Icons.of(MaterialDesignC.CLOSE));
        chip.setId("key-scope");
        chip.getStyleClass().add(Labels.CUT_IN_MIDDLE);
        chip.setContentDisplay(ContentDisplay.RIGHT);
        // The title may be a key, in which an underscore must not act as a mnemonic.
        chip.setMnemonicParsing(false);
        chip.setTooltip(new Tooltip(texts.text("scope.hint")));
        chip.setOnAction(_ -> model.leaveScope());
        model.scopeProperty().addListener((_, _, scope) -> {
            chip.setText(scope == null ? "" : scope.title());
            chip.setSelected(scope != null);
        });
        getChildren().addAll(Labels.forControl(texts.text("scope"), chip, "muted"), chip);
        getStyleClass().add("scope-bar");
        visibleProperty().bind(model.scopeProperty().isNotNull());
        managedProperty().bind(visibleProperty());
    }
}
