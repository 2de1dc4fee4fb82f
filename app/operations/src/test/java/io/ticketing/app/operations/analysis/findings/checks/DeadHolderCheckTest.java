package io.ticketing.app.operations.analysis.findings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Findings;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadHolderCheckTest {
    private static String[] shards(int count) {
        return IntStream.range(0, count).mapToObj(id -> "shard:" + id).toArray(String[]::new);
    }

    @Test
    void oneReleaseFreesTheKeysOfBothConnectionsWhicheverOfThemAreWanted() {
        Scene scene = new Scene();
        Actor pod = scene.publishedClient();
        String[] shards = shards(6);
        scene.times(30, 0.5, id -> pod.hold(shards[id % 6], 0.1));
        scene.times(6, 0.1, id -> pod.take(shards[id]));
        scene.run(3);
        pod.crash();

        scene.times(6, 0, id -> {
            scene.queue(1, shards[5 - id]);
            scene.run(6);
            Findings findings =
                    scene.findings().assertWarnings(FindingKind.DEAD_HOLDER).assertOffers(shards);
            assertThat(findings.evidence(FindingKind.DEAD_HOLDER, "keys")).isEqualTo(6);
        });
    }

    @Test
    void podsThatDiedTogetherAreReleasedTogetherButNotTheProcessThatReplacedOne() {
        Scene scene = new Scene();
        List<Actor> pods = scene.clients(2);
        scene.times(10, 0.5, id -> pods.get(id % 2).hold("shard:" + id, 0.1));
        scene.times(2, 0.1, id -> pods.get(id).take("shard:" + id));
        scene.run(3);
        pods.forEach(Actor::crash);
        scene.run(1);
        scene.publishedClientOn("10.0.3.1").take("shard:2");
        scene.queue(1, "shard:0");
        scene.run(20);

        scene.findings().assertWarnings(FindingKind.DEAD_HOLDER).assertOffers(shards(2));
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "15, 3"})
    void clientsThatDieTogetherAreOneFinding(int secondsApart, int findings) {
        Scene scene = new Scene();
        List<Actor> pods = scene.clients(3);
        scene.times(3, 0, id -> {
            pods.get(id).hold("shard:" + id, 0.1);
            scene.run(1);
            pods.get(id).take("shard:" + id);
            scene.run(3);
            scene.queue(1, "shard:" + id);
        });
        scene.times(3, secondsApart, id -> pods.get(id).crash());
        scene.run(10);
        assertThat(scene.assess().diagnosis().active())
                .extracting(Finding::kind)
                .containsOnly(FindingKind.DEAD_HOLDER)
                .hasSize(findings);
        scene.findings().assertOffers("shard:0", "shard:1", "shard:2");
    }
}
