package io.ticketing.app.console.views.learn.stage;

import io.ticketing.app.console.kit.DrawingPane;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.learn.stage.SequenceRenderer;
import io.ticketing.app.learn.stage.SequenceRow;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.Orientation;
import javafx.scene.AccessibleRole;
import javafx.scene.control.ScrollBar;
import javafx.scene.layout.BorderPane;

/** Shows the sequence diagram. It follows the newest row, and scrolls back below a fixed heading. Use it only on the JavaFX thread. */
public final class SequencePane extends BorderPane {
    /** The text grows with the pane, so that the diagram is as readable on a projector as the stage. */
    private static final double WIDTH_EMS = 20;

    private static final double HEIGHT_EMS = 21.5;

    private final Texts texts = Texts.forPackageOf(SequencePane.class);

    /** Its value is 0 at the newest row, and counts rows below 0 towards the start. */
    private final ScrollBar bar = new ScrollBar();

    private final DrawingPane drawing = new DrawingPane(this::draw);
    private Optional<Playhead> shown = Optional.empty();
    private Locale language = Locale.getDefault();

    public SequencePane() {
        setId("sequence");
        setMinSize(0, 0);
        drawing.setAccessibleRole(AccessibleRole.IMAGE_VIEW);
        bar.setOrientation(Orientation.VERTICAL);
        bar.setMax(0);
        bar.setBlockIncrement(5);
        bar.setFocusTraversable(true);
        bar.valueProperty().addListener((_, _, _) -> drawing.requestLayout());
        drawing.setOnScroll(
                event -> bar.setValue(Math.clamp(bar.getValue() - event.getDeltaY() / 40, bar.getMin(), 0)));
        setCenter(drawing);
        setRight(bar);
    }

    /** Shows an instant. Call it in every tick, so that the pane also follows a change of language. */
    public void show(Playhead playhead) {
        if (shown.equals(Optional.of(playhead)) && language.equals(Locale.getDefault())) {
            return;
        }
        shown = Optional.of(playhead);
        language = Locale.getDefault();
        bar.setValue(0);
        bar.setAccessibleText(texts.text("sequence.scroll"));
        drawing.setAccessibleText(
                texts.text("sequence", playhead.isMoving() ? "" : Narrator.step(playhead.lastStep())));
        drawing.draw();
    }

    private void draw(DrawingBuilder builder) {
        shown.ifPresent(playhead -> {
            double em = Math.max(builder.em(), Math.min(builder.width() / WIDTH_EMS, builder.height() / HEIGHT_EMS));
            int visible = SequenceRenderer.rowsIn(builder.height(), em);
            int hidden = Math.max(0, SequenceRow.upTo(playhead).size() - visible);
            bar.setMin(-hidden);
            bar.setVisible(hidden > 0);
            bar.setVisibleAmount((double) hidden * visible / Math.max(1, hidden + visible));
            SequenceRenderer.draw(builder, playhead, em, Math.clamp(Math.round(-bar.getValue()), 0, hidden));
        });
    }
}
