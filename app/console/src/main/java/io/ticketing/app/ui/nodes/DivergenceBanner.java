package io.ticketing.app.ui.nodes;

import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Divergence;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.HexFormat;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** A red strip across the window: nodes that must be equal are not. It stays until somebody says that they have seen it. */
public final class DivergenceBanner extends HBox {
    private final Texts texts = Texts.beside(DivergenceBanner.class);
    private final Label words = Labels.wrapped("");
    private Optional<Divergence> shown = Optional.empty();

    /**
     * Hidden, until there is something to tell.
     *
     * @param look shows the nodes
     * @param acknowledge somebody has seen it
     */
    public DivergenceBanner(Runnable look, Runnable acknowledge) {
        super(10);
        setId("divergence-banner");
        getStyleClass().add("alarm-banner");
        setAlignment(Pos.CENTER_LEFT);
        words.setMinWidth(0);
        HBox.setHgrow(words, Priority.ALWAYS);
        words.setMaxWidth(Double.MAX_VALUE);
        getChildren()
                .addAll(
                        Icons.of(MaterialDesignA.ALERT_OCTAGON, "banner-icon"),
                        words,
                        Buttons.of("banner-look", texts.text("banner.look"), look),
                        Buttons.of("banner-acknowledge", texts.text("banner.acknowledge"), acknowledge));
        managedProperty().bind(visibleProperty());
        setVisible(false);
        Retranslation.whenDone(this, () -> shown.ifPresent(found -> words.setText(sentence(found))));
    }

    /** Shows what nobody has seen yet. */
    public void accept(ConsoleState state) {
        Optional<Divergence> unseen = state.nodes().divergences().unseen();
        if (!unseen.equals(shown)) {
            shown = unseen;
            setVisible(unseen.isPresent());
            unseen.ifPresent(found -> words.setText(sentence(found)));
        }
    }

    /** What differs, and the next move. */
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
