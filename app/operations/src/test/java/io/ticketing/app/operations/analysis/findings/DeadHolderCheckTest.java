package io.ticketing.app.operations.analysis.findings;

import static io.ticketing.app.operations.state.Observations.state;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which locks are offered for release when forked workers share one series of owners. */
class DeadHolderCheckTest {
    private static final ReportedKey INHERITED = held("a", 1, "");
    private static final ReportedKey CLOSED = held("b", 2, "10.0.0.1:4000");

    private static ReportedKey held(String key, long token, String address) {
        ObservedHolder holder = new ObservedHolder(token, (1L << 32) + token, 0, address, 1, 1, 0, WireVersion.V0_3);
        return state(Key.of(key), holder, List.of());
    }

    @Test
    void aLockFromBeforeARestartIsOnlyProbableEvenIfItIsWanted() {
        assertThat(DeadHolderCheck.releaseOf(List.of(INHERITED, CLOSED), Set.of(INHERITED.key()), true))
                .isEqualTo(new NextStep.Release(List.of(CLOSED), List.of(INHERITED), true));
    }

    @Test
    void nothingIsSureWithoutAClosedConnection() {
        assertThat(DeadHolderCheck.releaseOf(List.of(INHERITED), Set.of(), true))
                .isEqualTo(new NextStep.Release(List.of(), List.of(INHERITED), true));
    }

    @Test
    void theConnectionThatHoldsAWantedKeyIsPreferred() {
        ReportedKey wanted = held("c", 3, "10.0.0.1:4001");

        assertThat(DeadHolderCheck.releaseOf(List.of(CLOSED, wanted), Set.of(wanted.key()), true))
                .isEqualTo(new NextStep.Release(List.of(wanted), List.of(CLOSED), true));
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
