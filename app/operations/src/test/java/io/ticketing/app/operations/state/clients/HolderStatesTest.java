package io.ticketing.app.operations.state.clients;

import static io.ticketing.app.operations.testing.Observed.heldBy;
import static io.ticketing.protocol.WireVersion.V0_3;
import static io.ticketing.protocol.WireVersion.V0_4;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HolderStatesTest {
    private static final long BASE = 0xCAFE_0001_0000_0000L;
    private static final ReportedKey CLOSED = heldBy("a", 1, "10.0.0.1:4000", BASE + 1, 0, V0_3);

    private static ObservedHolder holder(ReportedKey key) {
        return Objects.requireNonNull(key.holder());
    }

    private static boolean areOneClient(ReportedKey one, ReportedKey other) {
        return ClientId.of(holder(one)).isProbably(ClientId.of(holder(other)));
    }

    private static HolderState stateOf(ReportedKey key, ReportedKey other) {
        return HolderStates.among(() -> Stream.of(key, other)).of(holder(key));
    }

    @Test
    void onWire03AClientIsProbablyOneHostWithOneUpperHalfOfTheOwner() {
        assertThat(areOneClient(CLOSED, heldBy("b", 2, "10.0.0.1:4001", BASE + 77, 9, V0_3)))
                .isTrue();
        assertThat(areOneClient(CLOSED, heldBy("b", 2, "10.0.0.2:4000", BASE + 1, 0, V0_3)))
                .isFalse();
        assertThat(areOneClient(CLOSED, heldBy("b", 2, "10.0.0.1:4001", 77, 0, V0_3)))
                .isFalse();
    }

    @Test
    void onWire04AClientIsOneConnection() {
        ReportedKey first = heldBy("a", 1, "10.0.0.1:4000", 5, 5, V0_4);

        assertThat(areOneClient(first, heldBy("b", 2, "10.0.0.1:4000", 5, 5, V0_4)))
                .isTrue();
        assertThat(areOneClient(first, heldBy("b", 2, "10.0.0.1:4001", 6, 6, V0_4)))
                .isFalse();
    }

    @Test
    void holdersThatANewLeaderHasNotSeenAreNeitherGoneNorOneClient() {
        ReportedKey unseen = heldBy("a", 1, "", BASE + 1, 0, V0_3);
        ReportedKey other = heldBy("b", 2, "", BASE + 2, 0, V0_3);

        assertThat(stateOf(unseen, other)).isEqualTo(HolderState.NOT_SEEN);
        assertThat(areOneClient(unseen, other)).isFalse();
    }

    @Test
    void aClientWithAnotherOpenConnectionIsNotGone() {
        assertThat(stateOf(CLOSED, heldBy("b", 2, "10.0.0.1:4001", BASE + 2, 9, V0_3)))
                .isEqualTo(HolderState.CONNECTED_ELSEWHERE);
        assertThat(stateOf(CLOSED, heldBy("b", 2, "10.0.0.2:4001", BASE + 2, 9, V0_3)))
                .isEqualTo(HolderState.GONE);
    }

    @Test
    void theSameSmallOwnerOnTheSameHostJoinsNothingButLeavesADoubt() {
        ReportedKey closed = heldBy("a", 1, "10.0.0.1:4000", 7, 0, V0_3);
        ReportedKey open = heldBy("b", 2, "10.0.0.1:4001", 7, 9, V0_3);

        assertThat(areOneClient(closed, open)).isFalse();
        assertThat(stateOf(closed, open)).isEqualTo(HolderState.CONNECTED_ELSEWHERE);
        assertThat(stateOf(closed, heldBy("b", 2, "10.0.0.1:4001", 8, 9, V0_3))).isEqualTo(HolderState.GONE);
    }
}
