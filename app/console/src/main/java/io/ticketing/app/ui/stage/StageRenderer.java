package io.ticketing.app.ui.stage;

import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.scenario.run.WriteResult;
import io.ticketing.app.scene.ScenarioKey;
import io.ticketing.app.teaching.Person;
import io.ticketing.app.teaching.StageState;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Draws the stage, the teaching picture of one lock, as large as the space allows. The queue is on the left, the key
 * and its holder are inside a ring that shows the remaining lease, and the protected resource is on the right.
 * Bystanders (clients that neither hold nor wait) are in the lower corners. Everything that does not fit is listed
 * below.
 */
public final class StageRenderer {
    private static final double HEIGHT = 450;
    private static final double RING_Y = 215;
    private static final double RING_RADIUS = 135;
    private static final double SIDE_X = 320;
    private static final double SIDE_WIDTH = 305;
    private static final int DRAWN_WAITERS = 3;
    private static final int DRAWN_BYSTANDERS = 4;
    private static final double COLUMN = 192;
    private static final double ROW = 32;
    private static final int MAX_ENTRIES = 40;

    private final Texts texts = Texts.forPackageOf(StageRenderer.class);
    private final StageState state;
    private final StageSketch sketch;
    private final List<Entry> entries;
    private final int columns;

    private record Entry(String text, ThemeColour colour) {}

    private StageRenderer(DrawingBuilder target, StageState state) {
        this.state = state;
        this.entries = entries(state);
        int count = entries.size();
        this.columns = Collections.max(
                List.of(5, 6, 7, 8),
                Comparator.comparingDouble(tried -> StageSketch.scale(target, tried * COLUMN, height(count, tried))));
        this.sketch = new StageSketch(target, columns * COLUMN, height(count, columns));
    }

    /** Draws the picture of the lock into the builder, in the current language. Any thread may call it. */
    public static void draw(DrawingBuilder builder, StageState state) {
        StageRenderer stage = new StageRenderer(builder, state);
        stage.keyAndClock();
        stage.holder();
        stage.queue();
        state.resource().ifPresent(stage::resource);
        stage.bystanders();
        stage.list();
    }

    private static double height(int entries, int columns) {
        return HEIGHT + ROW * Math.ceilDiv(entries, columns);
    }

    private void keyAndClock() {
        String name = KeyText.escaped(state.key().key());
        double width = Math.min(270, 24.0 * name.length());
        sketch.key(-width / 2 - 28, 40, ThemeColour.ACCENT);
        sketch.heading(28, 40, name, ThemeColour.TEXT, 34, width);
        sketch.note(-SIDE_X, 40, texts.text("clock", seconds(state.clockNanos())), ThemeColour.MUTED, SIDE_WIDTH);
    }

    private static long seconds(long nanos) {
        return Math.ceilDiv(nanos, TimeUnit.SECONDS.toNanos(1));
    }

    private void holder() {
        ScenarioKey key = state.key();
        sketch.sector(0, RING_Y, RING_RADIUS, 0, 1, ThemeColour.TRACK);
        if (key.leaseLeftNanos() > 0) {
            double left = (double) key.leaseLeftNanos() / key.leaseNanos();
            sketch.sector(0, RING_Y, RING_RADIUS, 1 - left, left, ThemeColour.HELD);
        }
        sketch.sector(0, RING_Y, RING_RADIUS - 16, 0, 1, ThemeColour.SURFACE);
        if (!key.hasHolder()) {
            sketch.heading(
                    0, RING_Y, texts.text(key.waiters().isEmpty() ? "free" : "reserved"), ThemeColour.MUTED, 44, 210);
            return;
        }
        ThemeColour colour = key.expired() ? ThemeColour.EXPIRED : ThemeColour.HELD;
        sketch.person(0, RING_Y - 50, colour);
        sketch.heading(0, RING_Y - 28, key.holder(), ThemeColour.TEXT, 32, 215);
        sketch.heading(0, RING_Y + 29, Formats.unsigned(key.fencingToken()), colour, 96, 190);
        sketch.note(0, RING_Y + 87, texts.text("token"), ThemeColour.MUTED, 120);
        sketch.heading(
                0,
                378,
                key.expired() ? texts.text("expired") : texts.text("lease", seconds(key.leaseLeftNanos())),
                colour,
                31,
                320);
        sketch.note(0, 414, status(state.person(key.holder())), ThemeColour.WAITING, SIDE_WIDTH);
    }

    private String status(Person person) {
        return person.status() == Person.Status.NONE ? "" : texts.text("status." + person.status());
    }

    private void queue() {
        List<String> waiters = state.key().waiters();
        double floor = RING_Y;
        sketch.note(-SIDE_X, 125, texts.text("queue", waiters.size()), ThemeColour.MUTED, SIDE_WIDTH);
        sketch.line(-465, floor, -152, floor, ThemeColour.MUTED, 3);
        sketch.line(-164, floor - 10, -152, floor, ThemeColour.MUTED, 3);
        sketch.line(-164, floor + 10, -152, floor, ThemeColour.MUTED, 3);
        for (int place = 0; place < Math.min(DRAWN_WAITERS, waiters.size()); place++) {
            double x = -210 - 105.0 * place;
            sketch.person(x, floor - 5, ThemeColour.WAITING);
            sketch.heading(x, floor + 26, waiters.get(place), ThemeColour.TEXT, 32, 103);
        }
    }

    private void resource(StageState.Resource resource) {
        ThemeColour colour = resource.write()
                .map(write -> write.isStale() ? ThemeColour.ALARM : ThemeColour.HELD)
                .orElse(ThemeColour.MUTED);
        double left = SIDE_X - 155;
        double width = SIDE_WIDTH;
        double x = left + width / 2;
        sketch.box(left, 20, width, 200, colour, 0.1);
        sketch.box(left, 20, width, 5, colour, 1);
        sketch.heading(x, 50, resource.name(), ThemeColour.TEXT, 32, width);
        sketch.note(x, 88, texts.text(resource.fencing() ? "highest" : "unfenced"), ThemeColour.TEXT, width);
        if (resource.fencing()) {
            sketch.heading(
                    x,
                    138,
                    resource.highestToken() == 0 ? "–" : Formats.unsigned(resource.highestToken()),
                    ThemeColour.TEXT,
                    68,
                    width);
        }
        resource.write().ifPresent(write -> {
            sketch.heading(x, resource.fencing() ? 195 : 155, verdict(write), colour, 31, width);
            arrow(write, colour);
        });
    }

    private String verdict(WriteResult write) {
        if (!write.step().fencing()) {
            return texts.text(write.isStale() ? "overwritten" : "written");
        }
        return texts.text(
                write.isAccepted() ? "accepted" : "refused",
                Formats.unsigned(write.token()),
                Formats.unsigned(write.highest()));
    }

    /**
     * Draws the arrow of a write to the protected resource. It starts at the holder or, if the writer neither holds nor
     * waits, in the lower right corner. The arrow of a refused write ends in a cross.
     */
    private void arrow(WriteResult write, ThemeColour colour) {
        String writer = write.step().actor();
        if (writer.equals(state.key().holder())) {
            sketch.line(126, 150, 149, 150, colour, 6);
            tip(write, 149, 150, 0.25, colour);
        } else if (!state.key().waiters().contains(writer)) {
            sketch.line(bystanderX(0), 278, bystanderX(0), 240, colour, 6);
            tip(write, bystanderX(0), 240, 0, colour);
        }
    }

    private void tip(WriteResult write, double x, double y, double turn, ThemeColour colour) {
        if (write.isAccepted()) {
            sketch.sector(
                    x + 14 * Math.sin(Math.TAU * turn),
                    y - 14 * Math.cos(Math.TAU * turn),
                    26,
                    turn + 0.41,
                    0.18,
                    colour);
        } else {
            sketch.sector(x, y, 20, 0, 1, colour);
            sketch.line(x - 7, y - 7, x + 7, y + 7, ThemeColour.SURFACE, 4);
            sketch.line(x - 7, y + 7, x + 7, y - 7, ThemeColour.SURFACE, 4);
        }
    }

    /**
     * Returns the x position of a bystander (a client that neither holds nor waits). The first takes the right corner
     * and the second the left; the third shares the left corner and the fourth the right.
     */
    private double bystanderX(int place) {
        double fromMiddle = sharesCorner(place) ? SIDE_X + (place < 2 ? -80 : 80) : SIDE_X;
        return place == 1 || place == 2 ? -fromMiddle : fromMiddle;
    }

    private boolean sharesCorner(int place) {
        return state.bystanders().size() > (place == 1 || place == 2 ? 2 : 3);
    }

    /**
     * Returns the bystanders (clients that neither hold nor wait). The one that writes to the protected resource comes
     * first, so that it appears below the resource.
     */
    private static List<Person> bystandersOf(StageState state) {
        String writer = state.resource()
                .flatMap(StageState.Resource::write)
                .map(write -> write.step().actor())
                .orElse("");
        return state.bystanders().stream()
                .sorted(Comparator.comparing(person -> !person.name().equals(writer)))
                .toList();
    }

    private void bystanders() {
        List<Person> people = bystandersOf(state);
        for (int place = 0; place < Math.min(DRAWN_BYSTANDERS, people.size()); place++) {
            Person person = people.get(place);
            double x = bystanderX(place);
            double room = sharesCorner(place) ? 170 : SIDE_WIDTH;
            boolean isStale = person.staleToken() != 0;
            sketch.person(x, 344, isStale ? ThemeColour.EXPIRED : ThemeColour.MUTED);
            sketch.heading(x, 365, person.name(), ThemeColour.TEXT, 32, room - 15);
            if (isStale) {
                sketch.note(
                        x,
                        398,
                        texts.text("stale", Formats.unsigned(person.staleToken())),
                        ThemeColour.EXPIRED,
                        room + 10);
            }
            sketch.note(x, isStale ? 430 : 398, status(person), ThemeColour.WAITING, room);
        }
    }

    private static List<Entry> entries(StageState state) {
        List<Entry> all = new ArrayList<>();
        List<String> waiters = state.key().waiters();
        if (waiters.size() > DRAWN_WAITERS) {
            waiters.forEach(name -> all.add(new Entry((all.size() + 1) + ". " + name, ThemeColour.WAITING)));
        }
        state.otherKeys()
                .forEach(key -> all.add(new Entry(
                        KeyText.escaped(key.key()) + (key.hasHolder() ? ": " + key.holder() : ""),
                        key.expired() ? ThemeColour.EXPIRED : ThemeColour.HELD)));
        bystandersOf(state).stream()
                .skip(DRAWN_BYSTANDERS)
                .forEach(person -> all.add(new Entry(person.name(), ThemeColour.MUTED)));
        if (all.size() <= MAX_ENTRIES) {
            return all;
        }
        all.set(MAX_ENTRIES - 1, new Entry("+" + (all.size() - MAX_ENTRIES + 1), ThemeColour.MUTED));
        return all.subList(0, MAX_ENTRIES);
    }

    private void list() {
        // If there are fewer entries than columns, they share the full width.
        double width = (columns * COLUMN - 16) / Math.clamp(entries.size(), 1, columns);
        for (int i = 0; i < entries.size(); i++) {
            int row = i / columns;
            Entry entry = entries.get(i);
            sketch.entry(
                    16 - columns * COLUMN / 2 + (i % columns) * width,
                    HEIGHT + 8 + row * ROW,
                    entry.text(),
                    entry.colour(),
                    width - 8);
        }
    }
}
