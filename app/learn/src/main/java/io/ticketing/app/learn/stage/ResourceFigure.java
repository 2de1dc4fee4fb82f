package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.ACCENT;
import static io.ticketing.app.operations.output.drawing.ThemeColour.ALARM;
import static io.ticketing.app.operations.output.drawing.ThemeColour.LINE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.TEXT;

import io.ticketing.app.learn.simulation.scene.ResourceState;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;

/** Draws the storage that a lock protects. After a lost update it is red, and says what its value should be. */
final class ResourceFigure {
    private static final double HEIGHT = 200;

    private final Texts texts = Texts.forPackageOf(ResourceFigure.class);
    private final ResourceState resource;
    private final SceneState scene;

    ResourceFigure(ResourceState resource, SceneState scene) {
        this.resource = resource;
        this.scene = scene;
    }

    void draw(Sketch stage, Area place) {
        stage.card(place, hasLostUpdate() ? ALARM : LINE, 0.1);
        double scale = Math.min(1, place.scaleFor(170, HEIGHT));
        Area card = new Area(0, 0, place.width() / scale, place.height() / scale);
        Sketch sketch = stage.within(place, card.width(), card.height());
        Area inner = card.inset(8, 2);
        sketch.text(inner.strip(0, 42), Phrase.bold(resource.name(), TEXT, 28));
        sketch.fill(card.strip(43, 1), 0, hasLostUpdate() ? ALARM : LINE, 1);
        Area number = notes().isEmpty() ? inner.below(44) : inner.strip(44, 72);
        resource.value()
                .ifPresent(value -> sketch.text(
                        number, Phrase.bold(texts.text("number", value), hasLostUpdate() ? ALARM : TEXT, 66)));
        sketch.paragraph(inner.below(resource.value().isPresent() ? 114 : 96), notes());
    }

    /** Returns what is written below the value. */
    List<Phrase> notes() {
        List<Phrase> notes = new ArrayList<>();
        if (hasLostUpdate()) {
            notes.add(Phrase.bold(damage(), ALARM, 28));
            notes.add(Phrase.plain(texts.text("resource.lost"), ALARM, 24));
        }
        if (resource.fencing()) {
            String highest = resource.highestToken() == 0 ? "–" : Formats.unsigned(resource.highestToken());
            notes.add(Phrase.bold(texts.text("resource.highest", highest), ACCENT, 26));
        } else if (!hasLostUpdate() && StageLayout.showsServer(scene)) {
            notes.add(Phrase.plain(texts.text("resource.unfenced"), MUTED, 24));
        }
        return notes;
    }

    private String damage() {
        return resource.overwritten()
                ? texts.text("resource.overwritten")
                : texts.text("resource.correct", resource.correctValue().orElseThrow());
    }

    private boolean hasLostUpdate() {
        return resource.overwritten()
                || (resource.correctValue().isPresent()
                        && !resource.correctValue().equals(resource.value()));
    }
}
