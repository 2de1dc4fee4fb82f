package io.ticketing.app.learn.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.learn.lessons.read.ReadOutcome;
import io.ticketing.app.learn.lessons.read.ScenarioReader;
import io.ticketing.app.learn.lessons.run.ScenarioRun;
import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.simulation.scene.Transition;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Plays random scenario files with three nodes, and checks what a class would see. */
class ClusterScenesTest {
    private static final int SEEDS = Integer.getInteger("ticketing.seeds", 50);
    private static final List<String> ACTORS = List.of("ada", "ben", "cy");
    private static final List<String> STEPS = List.of(
            "crash: NODE",
            "restart: NODE",
            "restart: NODE",
            "cut-off: NODE",
            "reconnect: NODE",
            "reconnect: NODE",
            "pass: 1",
            "pass: 3",
            "await: ACTOR",
            "disconnect: ACTOR",
            "acquire: a, by: ACTOR, wait: 5, lease: 9",
            "acquire: [a, b], by: ACTOR, wait: 20, lease: 4",
            "acquire: b, by: ACTOR, lease: 2, reply: lost",
            "acquire: a, by: ACTOR, lease: 6, node: NODE",
            "release: a, by: ACTOR");

    @Test
    void noSceneShowsTwoClientsWithTimeLeftOnOneKey() {
        int scenesWithAHolder = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            String file = randomFile(new Random(seed));
            for (SceneState scene : scenesOf(file)) {
                List<Key> held = believedKeys(scene);
                assertThat(held).as(file).doesNotHaveDuplicates();
                scenesWithAHolder += held.isEmpty() ? 0 : 1;
            }
        }
        assertThat(scenesWithAHolder).isGreaterThan(SEEDS);
    }

    private static String randomFile(Random random) {
        StringBuilder file =
                new StringBuilder("title: Faults\nexplain: Random.\nnodes: 3\nactors: " + ACTORS + "\nsteps:\n");
        for (int i = 0; i < 80; i++) {
            String step = STEPS.get(random.nextInt(STEPS.size()))
                    .replace("NODE", String.valueOf(random.nextInt(3)))
                    .replace("ACTOR", ACTORS.get(random.nextInt(ACTORS.size())));
            file.append("  - {").append(step).append("}\n");
        }
        return file.toString();
    }

    private static List<SceneState> scenesOf(String file) {
        ReadOutcome read = ScenarioReader.read("faults.yaml", file);
        assertThat(read).isInstanceOf(ReadOutcome.Valid.class);
        return ScenarioRun.reportsOf(((ReadOutcome.Valid) read).scenario()).stream()
                .flatMap(report -> report.transitions().stream())
                .map(Transition::after)
                .toList();
    }

    private static List<Key> believedKeys(SceneState scene) {
        return scene.clients().stream()
                .map(ClientState::grants)
                .flatMap(List::stream)
                .filter(grant -> grant.leaseLeftNanos() > 0)
                .flatMap(grant -> grant.keys().keys().stream())
                .toList();
    }
}
