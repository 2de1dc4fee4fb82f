package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ObservedRelay;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Says above every view that the console sees only the traffic through a relay. It is hidden for other servers. */
public final class RelayBanner extends HBox {
    private final Label message = Labels.wrapped("");
    private Optional<ObservedRelay> shown = Optional.empty();

    public RelayBanner() {
        super(8);
        setId("relay-banner");
        getStyleClass().add("relay-banner");
        setAlignment(Pos.CENTER_LEFT);
        message.setMinWidth(0);
        message.setMinHeight(USE_PREF_SIZE);
        getChildren().addAll(Icons.of(MaterialDesignT.TRANSIT_CONNECTION_HORIZONTAL), message);
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.onLanguageChange(this, this::show);
    }

    public void accept(ConsoleState state) {
        Optional<ObservedRelay> relay = ObservedRelay.of(state.nodes());
        if (!relay.equals(shown)) {
            shown = relay;
            show();
        }
    }

    private void show() {
        setVisible(shown.isPresent());
        message.setText(shown.map(relay -> Texts.localized(relay.notice())).orElse(""));
    }
}
