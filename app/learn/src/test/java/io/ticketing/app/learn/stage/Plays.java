package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.learn.simulation.Cast;
import io.ticketing.app.learn.simulation.Route;
import io.ticketing.app.learn.simulation.VirtualServer;
import io.ticketing.app.learn.simulation.World;
import io.ticketing.app.learn.simulation.scene.Content;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Plays scenarios, and draws them for the tests. */
final class Plays {
    private Plays() {}

    static Scenario lesson(String topic) {
        return ScenarioFiles.lessons().stream()
                .filter(lesson -> lesson.name().endsWith(topic))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the start, and the end of each step. */
    static List<Playhead> of(Scenario scenario) {
        SceneState start = new ScenarioRun(scenario).scene();
        List<List<Transition>> steps = ScenarioRun.reportsOf(scenario).stream()
                .map(StepReport::transitions)
                .toList();
        return IntStream.rangeClosed(0, steps.size())
                .mapToObj(done -> Playhead.after(start, steps.subList(0, done)))
                .toList();
    }

    /** Returns the end of a run in which the clients ask for the keys in turn, and then all leases end. */
    static Playhead crowd(int clientCount, int keyCount) {
        List<String> clients =
                IntStream.range(0, clientCount).mapToObj(i -> "app" + i).toList();
        List<Key> keys =
                IntStream.range(0, keyCount).mapToObj(i -> Key.of("order:" + i)).toList();
        World world = new World(
                new Cast(clients, Map.of(), keys, List.of()),
                listener -> new VirtualServer(LockLimits.DEFAULT, listener));
        SceneState start = world.scene();
        for (int i = 0; i < clientCount; i++) {
            world.acquire(clients.get(i), new Content.Acquire(KeySet.of(keys.get(i % keyCount)), 60, 10), Route.DIRECT);
        }
        List<Transition> requests = world.drain().transitions();
        world.pass(TimeUnit.SECONDS.toNanos(11));
        return Playhead.after(start, List.of(requests, world.drain().transitions()));
    }

    static Playhead at(Playhead end, double progress) {
        return new Playhead(end.start(), end.steps(), progress);
    }

    static Drawing stage(Playhead playhead, double width, double height) {
        DrawingBuilder builder = new DrawingBuilder(width, height, 15);
        StageRenderer.draw(builder, playhead);
        return builder.build();
    }

    static Drawing sequence(Playhead playhead, double em) {
        DrawingBuilder builder = new DrawingBuilder(390, SequenceRenderer.height(playhead, em), em);
        SequenceRenderer.draw(builder, playhead);
        return builder.build();
    }

    static List<DrawingElement.CentredText> texts(Drawing drawing) {
        return drawing.elements().stream()
                .filter(DrawingElement.CentredText.class::isInstance)
                .map(DrawingElement.CentredText.class::cast)
                .toList();
    }

    static List<String> words(Drawing drawing) {
        return texts(drawing).stream().map(DrawingElement.CentredText::text).toList();
    }
}
