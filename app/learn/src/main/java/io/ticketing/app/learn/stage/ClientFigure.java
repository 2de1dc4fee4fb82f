package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.ACCENT;
import static io.ticketing.app.operations.output.drawing.ThemeColour.ALARM;
import static io.ticketing.app.operations.output.drawing.ThemeColour.EXPIRED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.HELD;
import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.TEXT;
import static io.ticketing.app.operations.output.drawing.ThemeColour.WAITING;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Draws a client as a person, with what it believes and what it is doing. */
final class ClientFigure {
    private static final double WIDE = 360;
    private static final double NOTE_SIZE = 24;

    private final Texts texts = Texts.forPackageOf(ClientFigure.class);
    private final ClientState client;
    private final SceneState scene;

    ClientFigure(ClientState client, SceneState scene) {
        this.client = client;
        this.scene = scene;
    }

    void draw(Sketch stage, Area place) {
        double scale = Math.min(1, place.scaleFor(140, 100));
        Sketch sketch = stage.at(place.topCentre(), scale);
        double width = Math.min(WIDE, place.width() / scale);
        Area card = new Area(-width / 2, 0, width, place.height() / scale);
        boolean isPaused = client.activity() == ClientState.Activity.PAUSED;
        sketch.fill(card, 10, isPaused ? WAITING : colour(), isPaused ? 0.14 : 0.06);
        if (width >= WIDE) {
            drawWide(sketch, card);
        } else {
            drawNarrow(sketch, card);
        }
    }

    private void drawWide(Sketch sketch, Area card) {
        Point figure = new Point(card.left() + 54, card.centre().y() - 16);
        person(sketch.at(figure, 1.05));
        sketch.text(Area.around(figure.plus(0, 48), 100, 0), Phrase.bold(client.name(), TEXT, 30));
        List<Phrase> notes = notes();
        Area beside = new Area(card.left() + 108, 3, card.width() - 114, card.height() - 6);
        double needed = Sketch.paragraphHeight(beside, notes);
        sketch.paragraph(beside.below(Math.max(0, beside.height() - needed) / 2), notes);
    }

    private void drawNarrow(Sketch sketch, Area card) {
        Phrase name = Phrase.bold(client.name(), TEXT, 30).fitted(card.width() - 66);
        person(sketch.at(new Point(-name.width() / 2 - 6, 26), 0.72));
        sketch.text(Area.around(new Point(27, 28), name.width(), 0), name);
        sketch.paragraph(card.below(50).inset(3, 0), notes());
    }

    private void person(Sketch sketch) {
        Symbols.person(sketch, colour());
        Sketch sign = sketch.at(new Point(22, 12), 1);
        switch (client.activity()) {
            case PAUSED -> Symbols.pause(sign);
            case DISCONNECTED -> Symbols.cross(sign);
            case RUNNING, AWAITING_REPLY -> {}
        }
        client.clockNanos().ifPresent(nanos -> Symbols.clock(sketch.at(new Point(-27, 8), 1.2), nanos, ACCENT));
    }

    private ThemeColour colour() {
        if (client.activity() == ClientState.Activity.DISCONNECTED) {
            return MUTED;
        }
        if (!client.grants().isEmpty()) {
            return client.grants().stream().allMatch(ClientState.Grant::isStale) ? EXPIRED : HELD;
        }
        return awaitedKeys().isEmpty() ? MUTED : WAITING;
    }

    /** Returns what is written beside the person. */
    List<Phrase> notes() {
        List<Phrase> notes = new ArrayList<>();
        client.clockNanos()
                .ifPresent(nanos -> notes.add(
                        Phrase.bold(texts.text("client.clock", SceneLabels.clock(nanos)), ACCENT, NOTE_SIZE)));
        for (ClientState.Grant grant : client.grants()) {
            notes.add(Phrase.plain(grant(grant), grant.isStale() ? EXPIRED : HELD, NOTE_SIZE));
            if (client.clockNanos().isPresent()) {
                notes.add(Phrase.plain(
                        texts.text("client.lease", SceneLabels.timeLeft(grant.leaseLeftNanos())), ACCENT, NOTE_SIZE));
            }
        }
        client.value().ifPresent(value -> notes.add(Phrase.plain(texts.text("client.value", value), TEXT, NOTE_SIZE)));
        status().ifPresent(notes::add);
        return notes;
    }

    private String grant(ClientState.Grant grant) {
        String token = SceneLabels.token(grant.token());
        if (grant.isStale()) {
            return texts.text("client.stale", token);
        }
        return scene.keys().size() > 1
                ? texts.text("client.holds", SceneLabels.keys(grant.keys().keys()))
                : texts.text("client.token", token);
    }

    private Optional<Phrase> status() {
        return switch (client.activity()) {
            case PAUSED -> Optional.of(Phrase.bold(texts.text("mark.PAUSED"), WAITING, NOTE_SIZE));
            case DISCONNECTED -> Optional.of(Phrase.bold(texts.text("mark.DISCONNECTED"), ALARM, NOTE_SIZE));
            case AWAITING_REPLY -> Optional.of(Phrase.plain(waiting(), WAITING, NOTE_SIZE));
            case RUNNING ->
                client.lastReply()
                        .filter(reply -> SceneLabels.colour(reply) == ALARM)
                        .map(reply -> Phrase.plain(SceneLabels.content(reply), ALARM, NOTE_SIZE));
        };
    }

    private String waiting() {
        List<Key> keys = awaitedKeys();
        if (keys.isEmpty()) {
            return texts.text("client.unanswered");
        }
        return scene.keys().size() > 1 ? texts.text("client.awaits", SceneLabels.keys(keys)) : texts.text("waits");
    }

    private List<Key> awaitedKeys() {
        return scene.keys().stream()
                .filter(key -> key.waiters().contains(client.name()))
                .map(ScenarioKey::key)
                .toList();
    }
}
