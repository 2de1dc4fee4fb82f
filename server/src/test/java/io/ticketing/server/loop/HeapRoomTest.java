package io.ticketing.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapRoomTest {
    private static final int MILLION = 1_000_000;

    @Test
    void aHeapThatCannotHoldTheLimitOfKeysIsNamedWithTheNextMove() {
        assertThat(new HeapRoom(128 << 20, false).shortageToHold(MILLION).orElseThrow())
                .contains("has 128 MiB", "need 238 MiB", "-Xmx", "limits.keys");
    }

    @Test
    void oneThatCanIsNotSpokenOf() {
        assertThat(new HeapRoom(256 << 20, false).shortageToHold(MILLION)).isEmpty();
    }

    @Test
    void aNodeNeedsRoomToLead() {
        assertThat(new HeapRoom(256 << 20, true).shortageToHold(MILLION).orElseThrow())
                .contains("need 381 MiB");
    }

    @Test
    void aHeapThatHoldsItsKeysMayStillBeUnableToShowThem() {
        assertThat(new HeapRoom(330 << 20, false)
                        .shortageToShow(MILLION, MILLION)
                        .orElseThrow())
                .contains("would need 568 MiB", "has 330 MiB", "locks are not affected", "-Xmx");
    }

    @Test
    void theGibibyteThatTheManualAsksForLetsALeaderShowAMillionKeysToEightObservers() {
        assertThat(new HeapRoom(1 << 30, true).shortageToShow(MILLION, 8 * MILLION))
                .isEmpty();
    }
}
