package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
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
    private String variables = "";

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
                        copyButton("lab-copy", texts.text("addresses.copy"), () -> list),
                        copyButton("lab-copy-variable", texts.text("addresses.variable"), () -> variables));
    }

    private Button copyButton(String id, String text, Supplier<String> copied) {
        Button button = Buttons.of(id, text, MaterialDesignC.CONTENT_COPY, () -> Clipboards.copy(copied.get()));
        // The underscore in the variable's name would otherwise be taken for a mnemonic.
        button.setMnemonicParsing(false);
        return button;
    }

    /** Shows the addresses. The variables include the fingerprint, if the cluster's wire needs one. */
    void show(List<HostPort> shown, Optional<IdentityFingerprint> identity) {
        list = shown.stream().map(HostPort::toString).collect(Collectors.joining(","));
        variables = "TICKETING_SERVERS=" + list
                + identity.map(known -> " " + IdentityFingerprint.VARIABLE + "=" + known)
                        .orElse("");
        addresses.setText(list);
    }
}
