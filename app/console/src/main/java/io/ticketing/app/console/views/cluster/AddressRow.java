package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows the addresses at which the user's application reaches the local cluster, with buttons that copy them. */
final class AddressRow extends HBox {
    private final Label addresses = Labels.of("", Labels.CUT_IN_MIDDLE);
    private String list = "";

    AddressRow() {
        super(8);
        Texts texts = Texts.forPackageOf(AddressRow.class);
        addresses.setId("lab-addresses");
        setAlignment(Pos.CENTER_LEFT);
        getStyleClass().add("address-row");
        getChildren()
                .addAll(
                        Labels.uncut(texts.text("addresses"), "muted"),
                        addresses,
                        copyButton("lab-copy", texts.text("addresses.copy"), ""),
                        copyButton("lab-copy-variable", texts.text("addresses.variable"), "TICKETING_SERVERS="));
    }

    private Button copyButton(String id, String text, String prefix) {
        Button button = Buttons.of(id, text, MaterialDesignC.CONTENT_COPY, () -> Clipboards.copy(prefix + list));
        // The underscore in the variable's name would otherwise be taken for a mnemonic.
        button.setMnemonicParsing(false);
        return button;
    }

    void show(List<HostPort> shown) {
        list = shown.stream().map(HostPort::toString).collect(Collectors.joining(","));
        addresses.setText(list);
    }
}
