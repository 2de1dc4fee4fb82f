package io.ticketing.app.console.views.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StandingQueuesTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long NOW = 1_000 * SECOND;

    private final StandingQueues queues = new StandingQueues();

    private static ReportedKey key(String name, int heldSeconds, int waiters, String... named) {
        long grantedNanos = NOW - heldSeconds * SECOND;
        return new ReportedKey(
                Key.of(name),
                ObservedKey.Holding.HELD,
                new ObservedHolder(7, 1, 1, "10.0.0.3:4000", 60_000, NOW + SECOND, grantedNanos, WireVersion.V0_3),
                waiters,
                grantedNanos,
                grantedNanos,
                MatrixRow.A4,
                Stream.of(named)
                        .map(address -> new ObservedWaiter(2, 2, address, NOW, NOW, 0, List.of(), WireVersion.V0_3))
                        .toList(),
                List.of());
    }

    private void change(ReportedKey... keys) {
        Map<Key, Optional<ReportedKey>> changed =
                Stream.of(keys).collect(Collectors.toMap(ReportedKey::key, Optional::of));
        queues.accept(new Frame(ConsoleState.EMPTY, false, false, changed, List.of(), 0));
    }

    private List<String> lines() {
        return StandingQueues.longest(queues.at(NOW), 5).stream()
                .map(state -> queues.describe(state, NameTable.EMPTY, NOW).plain())
                .toList();
    }

    @Test
    void theKeysAloneTellWhoWaitsBehindWhomWithTheLongestQueueFirst() {
        change(
                key("job", 95, 1),
                key("pay", 5, 2, "10.0.0.5:1", "10.0.0.4:1"),
                key("mail", 9, 3, "10.0.0.6:1"),
                key("brief", 0, 9),
                key("unwanted", 95, 0));

        assertThat(lines())
                .containsExactly(
                        "3 requests wait for mail, which 10.0.0.3 has held for 9 s. Waiting: 10.0.0.6 and others.",
                        "2 requests wait for pay, which 10.0.0.3 has held for 5 s. Waiting: 10.0.0.4, 10.0.0.5.",
                        "1 request waits for job, which 10.0.0.3 has held for 1 min 35 s.");
    }

    @Test
    void aQueueThatHasEmptiedIsNoLongerListed() {
        change(key("job", 95, 1));
        change(key("job", 95, 0));

        assertThat(lines()).isEmpty();
    }
}
