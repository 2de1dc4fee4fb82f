package io.ticketing.app.drills.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.state.NodePair;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ImpairmentsTest {
    private static final List<Impairment> LINK = List.of(new Impairment.Link(NodePair.of(2, 0)));
    private static final List<Impairment> ISOLATION = List.of(new Impairment.Sending(0), new Impairment.Receiving(0));

    private final Impairments network = new Impairments();

    @Test
    void aCutLinkAndAnIsolationOfItsNodeEndSeparately() {
        network.add(LINK);
        network.add(ISOLATION);
        network.remove(LINK);
        assertThat(cuts()).containsExactly("0>1", "0>2", "1>0", "2>0");

        network.add(LINK);
        network.remove(ISOLATION);
        assertThat(cuts()).containsExactly("0>2", "2>0");
    }

    @Test
    void whatTwoFaultsCutStaysCutUntilBothHaveEnded() {
        List<Impairment> sending = List.of(new Impairment.Sending(0));
        network.add(ISOLATION);
        network.add(sending);

        network.remove(ISOLATION);
        assertThat(cuts()).containsExactly("0>1", "0>2");
        network.remove(sending);
        assertThat(cuts()).isEmpty();
    }

    @Test
    void aLinkHasTheLongerDelayOfItsEnds() {
        List<Impairment> slowest = List.of(new Impairment.Delay(1, Duration.ofMillis(100)));
        network.add(List.of(new Impairment.Delay(0, Duration.ofMillis(20))));
        network.add(slowest);
        assertThat(network.delay(0, 1)).hasMillis(100);

        network.remove(slowest);
        assertThat(List.of(network.delay(0, 1), network.delay(1, 0))).containsOnly(Duration.ofMillis(20));
        assertThat(network.delay(1, 2)).isZero();
    }

    private List<String> cuts() {
        return IntStream.range(0, 3)
                .boxed()
                .flatMap(from -> IntStream.range(0, 3)
                        .filter(to -> to != from && network.cut(from, to))
                        .mapToObj(to -> from + ">" + to))
                .toList();
    }
}
