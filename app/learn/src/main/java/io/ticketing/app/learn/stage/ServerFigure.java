package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.LINE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.TEXT;

import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Draws a single lock server with its clock and its keys. */
final class ServerFigure {
    private static final int MAX_KEYS = 8;
    private static final double HEADING_HEIGHT = 44;

    private final Texts texts = Texts.forPackageOf(ServerFigure.class);
    private final SceneState scene;
    private final Area place;
    private final List<ScenarioKey> shown;
    private final List<Area> cells;

    ServerFigure(SceneState scene, Area place) {
        this.scene = scene;
        this.place = place;
        List<ScenarioKey> busiest = scene.keys().stream()
                .sorted(Comparator.comparing((ScenarioKey key) -> key.waiters().isEmpty())
                        .thenComparing(key -> !key.hasHolder()))
                .limit(MAX_KEYS)
                .toList();
        this.shown = scene.keys().stream().filter(busiest::contains).toList();
        this.cells = IntStream.rangeClosed(1, shown.size())
                .mapToObj(columns -> place.below(HEADING_HEIGHT).inset(6, 1).cells(busiest.size(), columns))
                .max(Comparator.comparingDouble(tried -> KeyFigure.scaleIn(tried.getFirst())))
                .orElse(List.of());
    }

    /** Returns where a key is drawn, or the whole server if there are too many keys to draw this one. */
    Area placeOf(ScenarioKey key) {
        return shown.contains(key) ? cells.get(shown.indexOf(key)) : place;
    }

    void draw(Sketch sketch) {
        sketch.card(place, LINE, 0.1);
        heading(sketch, place.strip(2, HEADING_HEIGHT - 2).inset(12, 0));
        for (ScenarioKey key : shown) {
            Area cell = placeOf(key);
            new KeyFigure(key).draw(sketch, cell);
            if (cell.left() > cells.getFirst().left()) {
                sketch.fill(new Area(cell.left() - 2, cell.top(), 2, cell.height()), 0, LINE, 1);
            }
        }
    }

    private void heading(Sketch sketch, Area row) {
        double timeWidth = scene.clockNanos() == SceneState.NO_CLOCK ? 0 : clock(sketch, row);
        String words = shown.size() < scene.keys().size()
                ? texts.text("server.partly", shown.size(), scene.keys().size())
                : texts.text("server.title");
        Phrase title = Phrase.plain(words, MUTED, 24).fitted(row.width() - timeWidth - 44);
        sketch.text(new Area(row.left(), row.top(), title.width(), row.height()), title);
        sketch.fill(place.strip(HEADING_HEIGHT - 1, 1), 0, LINE, 1);
    }

    /** Draws the clock at the end of the row, and returns the width of its text. */
    private double clock(Sketch sketch, Area row) {
        Phrase time = Phrase.bold(SceneLabels.clock(scene.clockNanos()), TEXT, 26);
        double timeWidth = Math.max(60, time.width());
        sketch.text(new Area(row.right() - timeWidth, row.top(), timeWidth, row.height()), time);
        Symbols.clock(
                sketch.at(new Point(row.right() - timeWidth - 20, row.centre().y() + 1), 0.9),
                scene.clockNanos(),
                TEXT);
        return timeWidth;
    }
}
