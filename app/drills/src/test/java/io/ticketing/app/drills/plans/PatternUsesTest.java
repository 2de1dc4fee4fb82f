package io.ticketing.app.drills.plans;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.FakeTraffic;
import io.ticketing.server.relay.RelayedConnection;
import java.time.Duration;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class PatternUsesTest {
    private static final int RECORD_SIZE = 20;

    private final FakeTraffic traffic = new FakeTraffic(RECORD_SIZE);
    private final RelayedConnection client = traffic.connect(100);
    private boolean isJobDue;
    private long token;

    private final class Stage implements NodeControl, PlanClock {
        /** The application does not stand still while the drill reads the clock. */
        @Override
        public long nanos() {
            if (!isJobDue) {
                return traffic.nanos();
            }
            isJobDue = false;
            lock("job");
            long nanos = traffic.nanos();
            lock("job");
            return nanos;
        }

        @Override
        public void sleep(Duration time) {
            traffic.pass(time);
        }

        @Override
        public OptionalInt leader() {
            return OptionalInt.of(0);
        }

        @Override
        public int running() {
            return 3;
        }

        @Override
        public long inject(PlacedFault fault) {
            throw new AssertionError("No fault is planned.");
        }

        @Override
        public void undo(PlacedFault fault) {}
    }

    @Test
    void acquiresDuringARefreshOfAFullRecordAreCountedOnce() {
        Stage stage = new Stage();
        PatternUses uses = new PatternUses(traffic.control(), new Playback(stage, stage, () -> true, _ -> {}));
        for (int i = 0; i < RECORD_SIZE; i++) {
            lock("busy");
        }
        isJobDue = true;
        uses.refresh();

        assertThat(uses.refresh())
                .filteredOn(use -> use.pattern().text().equals("job"))
                .extracting(PatternUse::acquires)
                .containsExactly(2);
    }

    private void lock(String key) {
        traffic.pass(Duration.ofMillis(1));
        traffic.grant(client, key, ++token);
        traffic.release(client, key, token);
    }
}
