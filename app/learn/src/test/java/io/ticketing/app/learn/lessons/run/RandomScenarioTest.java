package io.ticketing.app.learn.lessons.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneEvent;
import io.ticketing.app.learn.simulation.scene.SceneEvent.Fate;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays steps in orders that no lesson has, as a teacher's file or a learner's clicks can. */
class RandomScenarioTest {
    private static final List<String> STEPS = List.of(
            "acquire: a, by: WHO, wait: 4, lease: 3, reply: FATE",
            "acquire: [a, b], by: WHO, wait: 9, lease: 2, request: FATE",
            "release: a, by: WHO, request: FATE",
            "read: r, by: WHO, reply: FATE",
            "write: r, by: WHO, add: 1, request: FATE",
            "deliver: WHO, reply: FATE",
            "drop: WHO",
            "pause: WHO",
            "resume: WHO",
            "disconnect: WHO",
            "await: WHO",
            "pass: 2");
    private static final List<String> NODE_STEPS = List.of(
            "crash: SLOT",
            "restart: SLOT",
            "cut-off: SLOT",
            "reconnect: SLOT",
            "acquire: b, by: WHO, wait: 5, node: SLOT");

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theTransitionsAccountForAllTimeAndAllDelayedMessages(int nodes) {
        for (int seed = 0; seed < 50; seed++) {
            ScenarioRun run = new ScenarioRun(scenario(nodes, new Random(seed)));
            SceneState shown = run.scene();
            while (!run.isOver()) {
                for (Transition transition : run.next().transitions()) {
                    assertFollows(shown, transition, seed);
                    shown = transition.after();
                }
                assertThat(shown).as("seed %d", seed).isEqualTo(run.scene());
            }
        }
    }

    private static void assertFollows(SceneState before, Transition transition, int seed) {
        long clock = before.clockNanos();
        Set<Message> delayed = new HashSet<>(before.delayed());
        for (SceneEvent event : transition.events()) {
            if (event instanceof SceneEvent.TimePasses(long nanos)) {
                clock += nanos;
            } else if (event instanceof SceneEvent.Travel(Message message, boolean wasDelayed, Fate fate)) {
                assertThat(delayed.remove(message)).as("seed %d", seed).isEqualTo(wasDelayed);
                if (fate == Fate.DELAYED) {
                    delayed.add(message);
                }
            }
        }
        assertThat(transition.after().clockNanos()).as("seed %d", seed).isEqualTo(clock);
        assertThat(Set.copyOf(transition.after().delayed())).as("seed %d", seed).isEqualTo(delayed);
    }

    private static Scenario scenario(int nodes, Random random) {
        List<String> kinds = nodes == 1
                ? STEPS
                : Stream.concat(STEPS.stream(), NODE_STEPS.stream()).toList();
        String steps = Stream.generate(() -> pick(kinds, random)
                        .replace("WHO", pick(List.of("ada", "ben"), random))
                        .replace("SLOT", Integer.toString(random.nextInt(nodes)))
                        .replace("FATE", pick(List.of("delivered", "delivered", "delayed", "lost"), random)))
                .limit(60)
                .collect(Collectors.joining("}, {", "[{", "}]"));
        String text = "{title: t, nodes: %d, actors: [ada, ben], resources: {r: {value: 0}}, steps: %s}"
                .formatted(nodes, steps);
        return ((ReadOutcome.Valid) ScenarioReader.read("x.yaml", text)).scenario();
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
