package io.ticketing.app.console.views.learn.stage;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.learn.stage.StageRenderer;
import java.util.Locale;
import java.util.Optional;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.StackPane;

/** Shows the stage, and describes it for screen readers. Use it only on the JavaFX thread. */
public final class StagePane extends StackPane {
    private Optional<Playhead> shown = Optional.empty();
    private Locale language = Locale.getDefault();
    private final DrawingPane drawing =
            new DrawingPane(builder -> shown.ifPresent(playhead -> StageRenderer.draw(builder, playhead)));

    public StagePane() {
        setId("stage");
        setMinSize(0, 0);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        setOnMouseClicked(_ -> requestFocus());
        getChildren().add(drawing);
    }

    /** Shows an instant. Call it in every tick, so that the pane also follows a change of language. */
    public void show(Playhead playhead) {
        if (playhead.isMoving()) {
            Ticker.keepSmooth(this);
        }
        if (shown.equals(Optional.of(playhead)) && language.equals(Locale.getDefault())) {
            return;
        }
        shown = Optional.of(playhead);
        language = Locale.getDefault();
        // A text that changed in every frame would keep interrupting the screen reader.
        setAccessibleText(Narrator.scene(playhead.isMoving() ? playhead.beforeLastStep() : playhead.scene()));
        drawing.draw();
    }
}
