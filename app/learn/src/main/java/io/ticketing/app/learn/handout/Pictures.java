package io.ticketing.app.learn.handout;

import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.learn.stage.Playhead;
import io.ticketing.app.learn.stage.SequenceRenderer;
import io.ticketing.app.learn.stage.StageRenderer;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.Markup;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;

/** Adds the drawings of the Learn view to a page, each with a description for screen readers. Sizes are in pixels. */
final class Pictures {
    private static final double EM = 14;
    private static final double WIDE_WIDTH = 800;
    private static final double WIDE_HEIGHT = 450;
    private static final double NARROW_WIDTH = 390;
    private static final double NARROW_HEIGHT = 480;
    private static final double MAX_SEQUENCE_HEIGHT = 4_000;

    private final Texts texts = Texts.forPackageOf(Pictures.class);
    private final Html html;

    Pictures(Html html) {
        this.html = html;
    }

    void wideStage(Playhead playhead) {
        stage("stage wide", new DrawingBuilder(WIDE_WIDTH, WIDE_HEIGHT, EM), playhead);
    }

    void narrowStage(Playhead playhead) {
        stage("stage narrow", new DrawingBuilder(NARROW_WIDTH, NARROW_HEIGHT, EM), playhead);
    }

    /** Adds the newest messages that fit beside the stage, but at least those of the last step. */
    void recentSequence(Playhead playhead) {
        List<Transition> lastStep =
                playhead.steps().isEmpty() ? List.of() : playhead.steps().getLast();
        double needed = SequenceRenderer.height(Playhead.after(playhead.start(), List.of(lastStep)), EM);
        sequence(
                playhead,
                Math.clamp(needed, WIDE_HEIGHT, MAX_SEQUENCE_HEIGHT),
                texts.text("sequence.step", Narrator.step(lastStep)));
    }

    void wholeSequence(Playhead playhead) {
        sequence(playhead, MAX_SEQUENCE_HEIGHT, texts.text("sequence.whole"));
    }

    private void stage(String styleClass, DrawingBuilder builder, Playhead playhead) {
        StageRenderer.draw(builder, playhead);
        add(styleClass, builder, Narrator.scene(playhead.scene()));
    }

    private void sequence(Playhead playhead, double maxHeight, String description) {
        double height = Math.min(maxHeight, SequenceRenderer.height(playhead, EM));
        DrawingBuilder builder = new DrawingBuilder(NARROW_WIDTH, height, EM);
        SequenceRenderer.draw(builder, playhead);
        add("sequence", builder, description);
    }

    private void add(String styleClass, DrawingBuilder builder, String description) {
        html.within(
                "div class=\"%s\" role=img aria-label=\"%s\"".formatted(styleClass, Markup.escaped(description)),
                () -> html.drawing(builder.build()));
    }
}
