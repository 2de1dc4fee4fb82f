package io.ticketing.app.operations.analysis;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.state.Tenure;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey.Holding;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node that is elected again reports its new term and its changed keys in either order. */
class ReelectionTest {
    private static final String ADDRESS = "192.0.2.1:4000";
    private static final int REELECTED_SECOND = 100;

    private final LockTracker tracker = new LockTracker(InsightLimits.DEFAULT);
    private final List<Client> departed = new ArrayList<>();

    @BeforeEach
    void holdAKeyInTheFirstTerm() {
        tracker.listen(new LockListener() {
            @Override
            public void disconnected(Client client) {
                departed.add(client);
            }
        });
        tracker.newLeader("n1", new Tenure("server", 0, 1, 0, 0, 0), true, 0);
        tracker.accept(TestChanges.snapshot(heldOn(7, ADDRESS)), SECONDS.toNanos(1));
        tracker.setConnected(true, SECONDS.toNanos(REELECTED_SECOND));
    }

    @Test
    void aHolderWhoseLockTheNodeInheritsFromItsOwnTermHasNotDisconnected() {
        reportReelection(REELECTED_SECOND);

        tracker.accept(
                TestChanges.delta(heldOn(ObservedHolder.EARLIER_CONNECTION, ADDRESS)),
                SECONDS.toNanos(REELECTED_SECOND + 5));

        assertThat(departed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "1, true"})
    void aClientThatLeftAfterAnAcquireInTheNewTermStaysDisconnected(int acquiredAfter, boolean isDisconnected) {
        tracker.accept(TestChanges.delta(heldOn(0, ADDRESS)), SECONDS.toNanos(REELECTED_SECOND + 2));
        departed.getFirst().noteAcquire(SECONDS.toNanos(REELECTED_SECOND + acquiredAfter));

        reportReelection(REELECTED_SECOND + 3);

        assertThat(departed.getFirst().isDisconnected()).isEqualTo(isDisconnected);
    }

    private void reportReelection(int nowSeconds) {
        Tenure next = new Tenure("server", 0, 2, SECONDS.toNanos(REELECTED_SECOND), 0, 0);
        tracker.newLeader("n1", next, false, SECONDS.toNanos(nowSeconds));
    }

    private static ReportedKey heldOn(long connection, String address) {
        ObservedHolder holder =
                new ObservedHolder(1, 1, connection, address, 600_000, SECONDS.toNanos(600), 1, WireVersion.V0_3);
        return new ReportedKey(Key.of("ledger"), Holding.HELD, holder, 0, 0, 0, MatrixRow.A1, List.of(), List.of());
    }
}
