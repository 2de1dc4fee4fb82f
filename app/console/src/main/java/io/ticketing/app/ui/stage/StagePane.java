package io.ticketing.app.ui.stage;

import io.ticketing.app.fx.Ticker;
import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.teaching.StageState;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.StackPane;

/**
 * Shows the stage (the teaching picture of a lock and its clients), and describes it in a sentence for screen readers.
 * Use it only on the JavaFX thread.
 */
public final class StagePane extends StackPane {
    private final Texts texts = Texts.forPackageOf(StagePane.class);
    private Optional<StageState> shown = Optional.empty();
    private final DrawingPane drawing =
            new DrawingPane(builder -> shown.ifPresent(state -> StageRenderer.draw(builder, state)));

    public StagePane() {
        setId("stage");
        setMinSize(0, 0);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setOnMouseClicked(_ -> requestFocus());
        getChildren().add(drawing);
    }

    /**
     * Draws the state. Call it on every periodic refresh, so that the pane also follows changes of theme and language.
     */
    public void show(StageState state) {
        if (!shown.equals(Optional.of(state))) {
            Ticker.keepSmooth(this);
        }
        shown = Optional.of(state);
        ScenarioKey key = state.key();
        setAccessibleText(texts.text(
                key.hasHolder() ? "said.held" : "said.free",
                KeyText.escaped(key.key()),
                key.waiters().size(),
                key.holder(),
                Formats.unsigned(key.fencingToken())));
        drawing.draw();
    }
}
