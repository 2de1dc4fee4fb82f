package io.ticketing.app.console.views.learn.classroom;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.learn.classroom.ClassRoster;
import io.ticketing.app.learn.classroom.ClassState;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.AccessibleRole;
import javafx.scene.layout.StackPane;

/** Shows the picture of a class, and describes it for screen readers. Use it only on the JavaFX thread. */
final class ClassPane extends StackPane {
    private final Texts texts = Texts.forPackageOf(ClassPane.class);
    private ClassState shown = ClassState.EMPTY;
    private final DrawingPane drawing = new DrawingPane(builder -> ClassRenderer.draw(builder, shown));

    ClassPane() {
        setId("class-picture");
        setMinSize(0, 0);
        setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        getChildren().add(drawing);
    }

    /** Draws the state. Call it on every periodic refresh, so that the pane also follows a change of language. */
    void show(ClassState state) {
        if (!state.equals(shown)) {
            Ticker.keepSmooth(this);
        }
        shown = state;
        String key = ClassRoster.KEY.text();
        int waiting = state.waiters().size();
        setAccessibleText(state.holder()
                .map(holder ->
                        texts.text("said.held", key, waiting, holder.name(), Formats.unsigned(holder.fencingToken())))
                .orElseGet(() -> texts.text("said.free", key, waiting)));
        drawing.draw();
    }
}
