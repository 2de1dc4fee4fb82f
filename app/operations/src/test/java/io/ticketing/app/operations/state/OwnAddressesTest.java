package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.heldBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnAddressesTest {
    private static final String ADDRESS = "10.0.3.12:4000";
    private static final long OWNER = 7;

    private final OwnAddresses own = new OwnAddresses();
    private final RequestEntry timedOut = RequestEntry.acquire(1, Key.of("k"), 9, 30, OWNER, 0)
            .withAttempt(Attempt.sent(
                            "n0",
                            new HostPort("10.0.0.1", 5225),
                            0,
                            new RequestEntry.Frame(true, WireVersion.V0_3, new byte[0]))
                    .seenFrom(ADDRESS, OWNER))
            .ended(new RequestStatus.TimedOut(), SECOND);
    private final ConsoleState state = ConsoleState.EMPTY.withRequests(List.of(timedOut));

    @BeforeEach
    void learn() {
        own.update(state, Stream.empty(), List.of());
    }

    @Test
    void onlyTheConnectionOfAnAttemptIsOwn() {
        assertThat(List.of("10.0.3.11:4000", ADDRESS, "10.0.3.12:4001", "10.0.3.12"))
                .filteredOn(own::contains)
                .containsExactly(ADDRESS);
    }

    @ParameterizedTest
    @CsvSource({"7, true", "99, false"})
    void aPortThatAnEventShowsWithAnotherOwnerIsNoLongerOwn(long owner, boolean isOwn) {
        EventScript script = new EventScript(0);
        script.addresses = _ -> ADDRESS;

        own.update(state, Stream.empty(), script.queued(owner, "other").take());
        own.update(state, Stream.empty(), List.of());

        assertThat(own.contains(ADDRESS)).isEqualTo(isOwn);
    }

    @ParameterizedTest
    @CsvSource({"7, true", "99, false"})
    void aKeyRevealsAReusedPortEvenIfItsEventsWereMissed(long owner, boolean isOwn) {
        own.update(state, Stream.of(heldBy("other", 13, ADDRESS, owner, 0, WireVersion.V0_3)), List.of());

        assertThat(own.contains(ADDRESS)).isEqualTo(isOwn);
    }

    @Test
    void anAddressIsKeptOnlyWhileItsRequestIsListed() {
        own.update(ConsoleState.EMPTY, Stream.empty(), List.of());

        assertThat(own.contains(ADDRESS)).isFalse();
    }
}
