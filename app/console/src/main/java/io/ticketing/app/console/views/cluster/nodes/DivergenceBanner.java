package io.ticketing.app.console.views.cluster.nodes;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Divergence;
import io.ticketing.app.operations.state.NodeState;
import java.util.HexFormat;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * A red banner across the window, which warns that nodes have different states at the same log index. It stays until
 * the user acknowledges it.
 */
public final class DivergenceBanner extends HBox {
    private final Texts texts = Texts.forPackageOf(DivergenceBanner.class);
    private final Label message = Labels.wrapped("");
    private Optional<Divergence> shown = Optional.empty();

    /**
     * Creates the banner, which is hidden until two nodes have different states at the same log index.
     *
     * @param look opens the view of the nodes
     * @param acknowledge runs when the user acknowledges the warning
     */
    public DivergenceBanner(Runnable look, Runnable acknowledge) {
        super(8);
        setId("divergence-banner");
        getStyleClass().add("alarm-banner");
        setAlignment(Pos.CENTER_LEFT);
        message.setMinWidth(0);
        HBox.setHgrow(message, Priority.ALWAYS);
        message.setMaxWidth(Double.MAX_VALUE);
        getChildren()
                .addAll(
                        Icons.of(MaterialDesignA.ALERT_OCTAGON, "banner-icon"),
                        message,
                        Buttons.of("banner-look", texts.text("banner.look"), look),
                        Buttons.of("banner-acknowledge", texts.text("banner.acknowledge"), acknowledge));
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.onLanguageChange(this, () -> shown.ifPresent(found -> message.setText(sentence(found))));
    }

    /** Shows the first difference between two nodes' states that the user has not acknowledged yet, if any. */
    public void accept(ConsoleState state) {
        Optional<Divergence> unseen = state.nodes().divergences().firstUnacknowledged();
        if (!unseen.equals(shown)) {
            shown = unseen;
            setVisible(unseen.isPresent());
            unseen.ifPresent(found -> message.setText(sentence(found)));
        }
    }

    /** Describes what differs and what to do next. */
    public String sentence(Divergence found) {
        return texts.text(
                "banner",
                NodeState.nameOf(found.one()),
                NodeState.nameOf(found.other()),
                Formats.count(found.appliedIndex()),
                HexFormat.of().toHexDigits(found.oneChecksum()),
                HexFormat.of().toHexDigits(found.otherChecksum()));
    }
}
