package io.ticketing.app.cli.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.lock.InitialHolder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ServerCopyTest {
    private static final Signal LOST = new Signal.Lost(HostPort.DEFAULT, Problem.verbatim("Nothing listens."), 0);
    private static final Signal STOPPED = new Signal.Figures(
            NodeFigures.newBuilder()
                    .setRole(Role.ROLE_STOPPED)
                    .setHighestToken(9)
                    .build(),
            0);

    private final ServerCopy copy = new ServerCopy();

    @Test
    void aSetCountsAsOneHolderAndAnExpiredLeaseAsNone() throws InterruptedException {
        deliver(
                welcome("one"),
                snapshot(held("a", 3, "a", "b"), held("b", 3, "a", "b"), row("c", ObservedKey.Holding.EXPIRED, 2)),
                delta(),
                STOPPED);
        assertThat(copy.awaitEnd())
                .isEqualTo(new ServerCopy.Result(
                        List.of(new InitialHolder(
                                KeySet.of(Key.of("a"), Key.of("b")), 7, 3, 500, 60_000_000_000L, null)),
                        9,
                        Optional.empty()));
    }

    @Test
    void aBrokenConnectionIsReopenedAndEverythingIsReadAgain() throws InterruptedException {
        deliver(welcome("one"), snapshot(held("a", 1)), LOST, welcome("one"), snapshot(held("b", 2)), delta(), STOPPED);
        assertThat(copy.awaitEnd().holders())
                .extracting(InitialHolder::fencingToken)
                .containsExactly(2L);
        assertThat(copy.awaitEnd().doubt()).isEmpty();
    }

    @Test
    void aServerThatIsStartedAgainDoesNotWipeTheCopy() throws InterruptedException {
        deliver(welcome("one"), snapshot(held("a", 1)), LOST, welcome("two"), snapshot(), delta(), STOPPED);
        assertThat(copy.awaitEnd().holders()).hasSize(1);
        assertThat(copy.awaitEnd().doubt().orElseThrow()).contains("Another server has started");
    }

    @Test
    void aCopyThatWasCutShortIsInDoubtAndHasNoKeyTwice() throws InterruptedException {
        deliver(
                welcome("one"),
                snapshot(held("a", 1, "a", "b"), held("b", 1, "a", "b")),
                delta(held("b", 2)),
                LOST,
                LOST);
        assertThat(copy.awaitEnd().holders())
                .extracting(InitialHolder::fencingToken)
                .containsExactly(2L);
        assertThat(copy.awaitEnd().highestToken()).isEqualTo(2);
        assertThat(copy.awaitEnd().doubt()).contains("Nothing listens.");
    }

    @Test
    void finalStatisticsProveNothingWhenTheDeltaBeforeThemWasDropped() throws InterruptedException {
        deliver(welcome("one"), snapshot(), delta(), new Signal.RoundTrip(1, 0), STOPPED, LOST, LOST);
        assertThat(copy.awaitEnd().doubt()).isPresent();
    }

    @Test
    void aServerThatMayHaveForgottenLocksIsNotCopied() throws InterruptedException {
        NodeFigures afterCrash = NodeFigures.newBuilder().setGraceMillis(29_500).build();

        deliver(welcome("one"), snapshot(), new Signal.Figures(afterCrash, 0));

        assertThat(copy.awaitSnapshot().orElseThrow()).contains("has crashed", "30 s");
    }

    @Test
    void aNodeOfAClusterIsNotCopied() throws InterruptedException {
        deliver(
                new Signal.Connected(
                        HostPort.DEFAULT,
                        Welcome.newBuilder().setMode(Mode.MODE_CLUSTER).build()),
                snapshot());
        assertThat(copy.awaitSnapshot().orElseThrow()).contains("is a node of a cluster");
    }

    private void deliver(Signal... signals) {
        List.of(signals).forEach(copy);
    }

    private static Signal welcome(String serverId) {
        return new Signal.Connected(
                HostPort.DEFAULT, Welcome.newBuilder().setServerId(serverId).build());
    }

    private static Signal snapshot(ReportedKey... keys) {
        return new Signal.Snapshot(List.of(keys), keys.length, 0);
    }

    private static Signal delta(ReportedKey... changed) {
        return new Signal.Delta(List.of(changed), List.of(), 0, 0, 0);
    }

    private static ReportedKey held(String key, long token, String... set) {
        return row(key, ObservedKey.Holding.HELD, token, set);
    }

    private static ReportedKey row(String key, ObservedKey.Holding holding, long token, String... set) {
        ObservedHolder holder = new ObservedHolder(token, 7, 0, "", 60_000, 0, 500, WireVersion.V0_4);
        return new ReportedKey(
                Key.of(key),
                holding,
                holder,
                0,
                0,
                0,
                MatrixRow.A1,
                List.of(),
                Stream.of(set).map(Key::of).toList());
    }
}
