package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static io.ticketing.app.operations.testing.Observed.heldBy;
import static io.ticketing.app.operations.testing.Observed.waiter;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.observer.ObservedWaiter;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressesTest {
    private final OwnAddresses own = new OwnAddresses();
    private final ConsoleState holding = ConsoleState.EMPTY.withRequests(
            List.of(RequestEntry.acquire(1, Key.of("k"), 0, 30, 7, 0).ended(new RequestStatus.Granted(12, true), 0)));

    @Test
    void onlyTheConnectionOfAnOwnLockIsOwn() {
        own.update(holding, List.of(), _ -> Optional.of(held("k", 11, SECOND)));
        own.update(holding, List.of(), _ -> Optional.of(held("k", 12, SECOND)));
        assertThat(List.of("10.0.3.11:4000", "10.0.3.12:4000", "10.0.3.12:4001", "10.0.3.12"))
                .filteredOn(own::contains)
                .containsExactly("10.0.3.12:4000");
    }

    @Test
    void aPortThatAnotherConnectionUsesIsNoLongerOwn() {
        own.update(holding, List.of(), _ -> Optional.of(held("k", 12, SECOND)));
        EventScript script = new EventScript(0);
        script.addresses = _ -> "10.0.3.12:4000";
        own.update(holding, script.queued(99, "other").take(), _ -> Optional.of(held("k", 12, SECOND)));
        assertThat(own.contains("10.0.3.12:4000")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1099511627777, true"})
    void aWaitIsRecognisedUnlessItsOwnerMayBeShared(long owner, boolean expected) {
        List<ReportedEvent> events = new EventScript(SECOND).queued(owner, "k").take();
        own.update(
                ConsoleState.EMPTY.withRequests(List.of(RequestEntry.acquire(1, Key.of("k"), 9, 30, owner, 0))),
                events,
                _ -> Optional.empty());
        assertThat(own.contains(events.getFirst().address())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"other, 13, 8, false", "other, 13, 7, true", "other, 13, 0, true", "k, 12, 8, true"})
    void aKeyRevealsAReusedPortBeforeAnyEvent(String key, long token, long connection, boolean isOwn) {
        own.update(holding, List.of(), _ -> Optional.of(held("k", 12, SECOND)));

        own.noteKeys(holding, Stream.of(heldBy(key, token, "10.0.3.12:4000", 1, connection, WireVersion.V0_3)));

        assertThat(own.contains("10.0.3.12:4000")).isEqualTo(isOwn);
    }

    @Test
    void theLocationOfALockIsKeptOnlyWhileItsRequestIsListed() {
        own.update(holding, List.of(), _ -> Optional.of(held("k", 12, SECOND)));
        own.update(ConsoleState.EMPTY, List.of(), _ -> Optional.empty());

        own.noteGap(holding);

        assertThat(own.contains("10.0.3.12:4000")).isFalse();
    }

    @Test
    void onlyTheAddressOfAHeldLockOutlastsMissedEvents() {
        own.update(holding, List.of(), _ -> Optional.of(held("k", 12, SECOND)));
        own.noteGap(holding);
        assertThat(own.contains("10.0.3.12:4000")).isTrue();
        own.noteGap(ConsoleState.EMPTY);
        assertThat(own.contains("10.0.3.12:4000")).isFalse();
    }

    @Test
    void aWaiterIsOwnOnlyIfItCameAfterTheRequestAndHasNoLookalike() {
        assertThat(isFirstOwn(waiter(1, -SECOND))).isFalse();
        assertThat(isFirstOwn(waiter(1, SECOND))).isTrue();
        assertThat(isFirstOwn(waiter(1, SECOND), waiter(1, 2 * SECOND))).isFalse();
    }

    private boolean isFirstOwn(ObservedWaiter... queue) {
        own.update(
                ConsoleState.EMPTY.withRequests(List.of(RequestEntry.acquire(1, Key.of("k"), 9, 30, 1, 0))),
                List.of(),
                _ -> Optional.of(held("k", 12, SECOND, List.of(queue))));
        return own.contains(queue[0].address());
    }
}
