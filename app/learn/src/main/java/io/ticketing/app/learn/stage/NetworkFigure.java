package io.ticketing.app.learn.stage;

import static io.ticketing.app.operations.output.drawing.ThemeColour.ALARM;
import static io.ticketing.app.operations.output.drawing.ThemeColour.MUTED;
import static io.ticketing.app.operations.output.drawing.ThemeColour.SURFACE;

import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Draws the messages between the clients and the servers or resources. The arrows of a step stay until the next step,
 * so a still picture says as much as the animation.
 */
final class NetworkFigure {
    private static final double LABEL_SIZE = 23;
    private static final int MAX_MESSAGES = 16;

    private final StageLayout layout;
    private final Map<Flight, Polyline> routes = new LinkedHashMap<>();
    private final Map<Polyline, Phrase> circle = new LinkedHashMap<>();
    private final Texts texts = Texts.forPackageOf(NetworkFigure.class);

    NetworkFigure(StageLayout layout, SceneState scene, List<Flight> flights) {
        this.layout = layout;
        List<Deadlock.Wait> deadlock = Deadlock.in(scene);
        deadlock.forEach(wait -> addToCircle(wait, scene));
        Set<Party> deadlocked =
                deadlock.stream().map(wait -> new Party.Client(wait.waiter())).collect(Collectors.toSet());
        List<Flight> shown = flights.stream()
                .filter(flight -> flight.message().from() instanceof Party.Client
                        || flight.message().to() instanceof Party.Client)
                // The circle already has an arrow for the request that closed it.
                .filter(flight -> flight.reached() < 1
                        || !(flight.message().content() instanceof Content.Acquire)
                        || !deadlocked.contains(flight.message().from()))
                .toList();
        shown.stream()
                .skip(Math.max(0, shown.size() - MAX_MESSAGES))
                .forEachOrdered(flight -> routes.put(flight, route(flight.message())));
    }

    private void addToCircle(Deadlock.Wait wait, SceneState scene) {
        double x = scene.nodes().size() == 1
                ? new ServerFigure(scene, layout.of(new Party.Node(0)))
                        .placeOf(wait.key())
                        .centre()
                        .x()
                : layout.network().centre().x();
        Point key = new Point(x, layout.network().top() + 3);
        Point waiter = layout.of(new Party.Client(wait.waiter())).topCentre().plus(0, -3);
        Point holder =
                layout.of(new Party.Client(wait.key().holder())).topCentre().plus(0, -3);
        double outwards = x < layout.network().centre().x() ? -40 : 40;
        circle.put(
                Polyline.through(key.plus(outwards, 0), holder.plus(outwards, 0)),
                Phrase.plain(texts.text("circle.held"), ALARM, LABEL_SIZE));
        circle.put(Polyline.through(waiter, key), Phrase.plain(texts.text("circle.waits"), ALARM, LABEL_SIZE));
    }

    /** Requests keep to the left and replies to the right. Further messages on the same way move outwards. */
    private Polyline route(Message message) {
        long earlier = routes.keySet().stream()
                .map(Flight::message)
                .filter(other ->
                        other.from().equals(message.from()) && other.to().equals(message.to()))
                .count();
        boolean isRequest = message.from() instanceof Party.Client;
        Party client = isRequest ? message.from() : message.to();
        double offset = Math.min(1, layout.of(client).width() / 240) * (22 + 44 * (earlier % 3));
        return isRequest
                ? layout.uplink(client, message.to(), -offset)
                : layout.uplink(client, message.from(), offset).reversed();
    }

    void draw(Sketch sketch) {
        LabelPlacer placer = new LabelPlacer(
                layout.network(),
                Stream.concat(routes.values().stream(), circle.keySet().stream())
                        .toList());
        circle.keySet().forEach(route -> sketch.arrow(route, ALARM, 5));
        routes.forEach((flight, route) -> {
            if (flight.fate() != SceneEvent.Fate.DELIVERED) {
                placer.keepClear(Area.around(route.at(Flight.MIDWAY), 44, 32));
            }
            if (flight.isSent()) {
                if (flight.reached() < 1) {
                    sketch.dashes(route, MUTED, 1.5);
                }
                flight.draw(sketch, route.upTo(flight.reached()), 1);
            }
        });
        labelCircle(sketch, placer);
        routes.forEach((flight, route) -> label(sketch, placer, flight, route));
        routes.forEach((flight, route) -> {
            if (flight.isMoving() && flight.isSent()) {
                Symbols.envelope(
                        sketch.at(route.at(flight.reached()), 1),
                        flight.label(LABEL_SIZE).colour());
            }
        });
    }

    /** The place is taken for the final text, even before the message is sent, so that no label moves in a step. */
    private static void label(Sketch sketch, LabelPlacer placer, Flight flight, Polyline route) {
        Optional<Area> place =
                placer.place(route, SceneLabels.message(flight.message().content(), flight.fate(), LABEL_SIZE));
        if (flight.isSent()) {
            place.ifPresent(area -> sketch.badge(area, flight.label(LABEL_SIZE)));
        }
    }

    private void labelCircle(Sketch sketch, LabelPlacer placer) {
        if (circle.isEmpty()) {
            return;
        }
        Area sign = Area.around(layout.network().topCentre().plus(0, 19), 150, 34);
        placer.keepClear(sign);
        sketch.fill(sign, 10, ALARM, 1);
        sketch.text(sign, Phrase.bold(texts.text("deadlock"), SURFACE, 26));
        circle.forEach((route, label) -> placer.place(route, label).ifPresent(area -> sketch.badge(area, label)));
    }
}
