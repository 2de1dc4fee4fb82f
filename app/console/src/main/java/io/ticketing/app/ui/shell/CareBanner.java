package io.ticketing.app.ui.shell;

import io.ticketing.app.state.Care;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Texts;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;

/** Says for as long as it is so that the server is one to be careful with; takes no place otherwise. */
final class CareBanner extends VBox {
    private final Texts texts = Texts.beside(CareBanner.class);
    private final Label production = new Label("", Icons.of(MaterialDesignA.ALERT));
    private final Label readOnly = new Label("", Icons.of(MaterialDesignE.EYE_OUTLINE));
    private final HBox productionLine = line("care-production", production);
    private final HBox readOnlyLine = line("care-readonly", readOnly);

    CareBanner() {
        getChildren().addAll(productionLine, readOnlyLine);
        show(ConsoleState.EMPTY);
    }

    private static HBox line(String name, Label label) {
        HBox line = new HBox(label);
        line.setId(name);
        line.getStyleClass().addAll("care-banner", name);
        line.managedProperty().bind(line.visibleProperty());
        return line;
    }

    void show(ConsoleState state) {
        Care care = state.target().map(Target::care).orElse(Care.USUAL);
        String name = state.target().map(Target::name).orElse("");
        production.setText(texts.text("care.production", name));
        readOnly.setText(texts.text("care.readonly", name));
        productionLine.setVisible(care.production());
        readOnlyLine.setVisible(care.readOnly());
    }
}
