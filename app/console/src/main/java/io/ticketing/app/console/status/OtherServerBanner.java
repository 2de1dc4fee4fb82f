package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.OtherServer;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** Asks above every view what to do when another server has taken the place of the chosen one. It is hidden otherwise. */
public final class OtherServerBanner extends HBox {
    private final Texts texts = Texts.forPackageOf(OtherServerBanner.class);
    private final Label message = Labels.wrapped("");
    private Optional<OtherServer> shown = Optional.empty();

    public OtherServerBanner(Consumer<Intent> intents) {
        super(8);
        setId("other-server-banner");
        getStyleClass().add("alarm-banner");
        setAlignment(Pos.CENTER_LEFT);
        message.setMinWidth(0);
        message.setMinHeight(USE_PREF_SIZE);
        message.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(message, Priority.ALWAYS);
        Button use = Buttons.of(
                "other-server-use", texts.text("other.use"), () -> intents.accept(new Intent.UseOtherServer()));
        Buttons.deliberate(use);
        Button leave = Buttons.of(
                "other-server-leave", texts.text("other.leave"), () -> intents.accept(new Intent.Disconnect()));
        getChildren().addAll(Icons.of(MaterialDesignA.ALERT_OCTAGON, "banner-icon"), message, use, leave);
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.onLanguageChange(this, this::show);
    }

    public void accept(ConsoleState state) {
        Optional<OtherServer> other = state.nodes().otherServer();
        if (!other.equals(shown)) {
            shown = other;
            show();
        }
    }

    private void show() {
        setVisible(shown.isPresent());
        message.setText(
                shown.map(other -> texts.text("other.banner", other.what())).orElse(""));
    }
}
