package io.ticketing.app.ui.stage;

import io.ticketing.app.scenario.ScenarioKey;
import io.ticketing.app.teaching.StageState;
import io.ticketing.app.ui.kit.DrawingPane;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.StackPane;

/** The stage on the screen, and in a sentence for a screen reader. On the JavaFX thread. */
public final class StagePane extends StackPane {
    private final Texts texts = Texts.beside(StagePane.class);
    private Optional<StageState> shown = Optional.empty();
    private final DrawingPane drawing =
            new DrawingPane(sketch -> shown.ifPresent(state -> StageDrawing.draw(sketch, state)));

    /** Empty until it is shown something. */
    public StagePane() {
        setId("stage");
        setMinSize(0, 0);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setOnMouseClicked(_ -> requestFocus());
        getChildren().add(drawing);
    }

    /** Draws this. To be called at each tick, by which it follows theme and language too. */
    public void show(StageState state) {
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
