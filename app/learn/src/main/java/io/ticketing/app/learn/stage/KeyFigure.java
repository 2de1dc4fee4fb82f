package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.EXPIRED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.HELD;
import static io.ticketing.app.operations.output.drawing.ThemeColour.LINE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.SURFACE;
import static io.ticketing.app.operations.output.drawing.ThemeColour.TEXT;
import static io.ticketing.app.operations.output.drawing.ThemeColour.WAITING;

import io.ticketing.app.learn.simulation.scene.ScenarioKey;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.List;

/** Draws a key with its holder and its queue. A ring around the fencing token shows the rest of the lease. */
final class KeyFigure {
    private static final double FLAT_WIDTH = 350;
    private static final double FLAT_HEIGHT = 156;
    private static final double UPRIGHT_WIDTH = 210;
    private static final double UPRIGHT_HEIGHT = 250;
    private static final double MIN_WAITER_WIDTH = 62;

    private final Texts texts = Texts.forPackageOf(KeyFigure.class);
    private final ScenarioKey key;
    private final ThemeColour colour;

    KeyFigure(ScenarioKey key) {
        this.key = key;
        this.colour = key.expired() ? EXPIRED : HELD;
    }

    /** Returns how large a key is drawn in this place, where 1 is its normal size. */
    static double scaleIn(Area place) {
        return Math.max(place.scaleFor(FLAT_WIDTH, FLAT_HEIGHT), place.scaleFor(UPRIGHT_WIDTH, UPRIGHT_HEIGHT));
    }

    void draw(Sketch stage, Area place) {
        if (scaleIn(place) > place.scaleFor(FLAT_WIDTH, FLAT_HEIGHT)) {
            Sketch sketch = stage.within(place, UPRIGHT_WIDTH, UPRIGHT_HEIGHT);
            ring(sketch.at(new Point(UPRIGHT_WIDTH / 2, 52), 0.8));
            details(sketch, new Area(0, 102, UPRIGHT_WIDTH, 0));
        } else {
            double width = Math.clamp(place.width() / scaleIn(place), FLAT_WIDTH, 560);
            Sketch sketch = stage.within(place, width, FLAT_HEIGHT);
            ring(sketch.at(new Point(70, 76), 1.08));
            details(sketch, new Area(140, 2, width - 144, 0));
        }
    }

    private void ring(Sketch sketch) {
        Point centre = new Point(0, 0);
        sketch.disc(centre, 60, LINE);
        if (key.leaseLeftNanos() > 0) {
            double left = Math.min(1, (double) key.leaseLeftNanos() / key.leaseNanos());
            sketch.sector(centre, 60, 1 - left, left, HELD);
        }
        sketch.disc(centre, 49, SURFACE);
        if (key.hasHolder()) {
            sketch.text(new Area(-34, -26, 68, 0), Phrase.plain(texts.text("token"), MUTED, 19));
            String token = SceneLabels.token(key.fencingToken());
            sketch.text(new Area(-42, 12, 84, 0), Phrase.bold(token, colour, token.length() <= 3 ? 56 : 32));
        } else {
            Symbols.key(sketch.at(centre, 1.7));
        }
    }

    private void details(Sketch sketch, Area column) {
        Phrase name = Phrase.bold(KeyText.escaped(key.key()), TEXT, 28).fitted(column.width() - 44);
        Point heading = column.strip(0, 36).centre();
        Symbols.key(sketch.at(heading.plus(-name.width() / 2 - 4, 1), 1));
        sketch.text(Area.around(heading.plus(21, 0), name.width(), 0), name);
        if (key.hasHolder()) {
            sketch.text(column.strip(37, 36), Phrase.bold(texts.text("holder", key.holder()), colour, 30));
            sketch.text(column.strip(74, 30), Phrase.plain(SceneLabels.lease(key), colour, 24));
        } else {
            sketch.text(
                    column.strip(48, 44),
                    Phrase.bold(texts.text(key.waiters().isEmpty() ? "free" : "reserved"), MUTED, 34));
        }
        queue(sketch, column.strip(111, 34));
    }

    private void queue(Sketch sketch, Area row) {
        List<String> waiters = key.waiters();
        if (waiters.isEmpty()) {
            sketch.text(row, Phrase.plain(texts.text("queue.empty"), MUTED, 22));
            return;
        }
        int count = Math.min(waiters.size(), (int) (row.width() / MIN_WAITER_WIDTH));
        List<Area> cells = Area.around(
                        row.centre(), Math.min(row.width(), count == 1 ? 180 : 120.0 * count), row.height())
                .cells(count, count);
        for (int i = 0; i < count; i++) {
            boolean standsForRest = i == count - 1 && count < waiters.size();
            String text = standsForRest
                    ? "+" + (waiters.size() - i)
                    : texts.text(count == 1 ? "queue.only" : "queue.place", waiters.get(i), i + 1);
            sketch.badge(cells.get(i).inset(2, 0), Phrase.bold(text, WAITING, 23));
        }
    }
}
