package io.ticketing.app.ui.shell;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Safeguards;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.words.Texts;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** Shows a banner while the server is marked as production or read-only, and takes no space otherwise. */
final class SafeguardsBanner extends VBox {
    private final Texts texts = Texts.forPackageOf(SafeguardsBanner.class);
    private final Label production = new Label("", Icons.of(MaterialDesignA.ALERT));
    private final Label readOnly = new Label("", Icons.of(MaterialDesignE.EYE_OUTLINE));
    private final HBox productionLine = line("safeguards-production", production);
    private final HBox readOnlyLine = line("safeguards-readonly", readOnly);

    SafeguardsBanner() {
        getChildren().addAll(productionLine, readOnlyLine);
        show(ConsoleState.EMPTY);
    }

    private static HBox line(String name, Label label) {
        HBox line = new HBox(label);
        line.setId(name);
        line.getStyleClass().addAll("safeguards-banner", name);
        line.managedProperty().bind(line.visibleProperty());
        return line;
    }

    void show(ConsoleState state) {
        Safeguards safeguards = state.target().map(Target::safeguards).orElse(Safeguards.NONE);
        String name = state.target().map(Target::name).orElse("");
        production.setText(texts.text("safeguards.production", name));
        readOnly.setText(texts.text("safeguards.readonly", name));
        productionLine.setVisible(safeguards.production());
        readOnlyLine.setVisible(safeguards.readOnly());
    }
}
