package io.ticketing.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.Observed;
import io.ticketing.observer.ObservedKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyTableTest {
    @Test
    void onAScreenKeysGetTheRoomThatThereIs() {
        String name = "eu-west/payments/settlement/batch-2026-12-24/customer-1002";
        ObservedKey key = Observed.held(name, 1, 0);

        assertThat(KeyTable.fitting(List.of(key), 160).line(key, 0)).startsWith(name + " ");
        assertThat(KeyTable.fitting(List.of(key), 120).line(key, 0))
                .contains("…")
                .hasSizeBetween(119, 120);
    }

    @Test
    void aTerminalOfEightyColumnsShowsALongTokenWhole() {
        ObservedKey key = Observed.held("eu-west/payments/settlement/batch", 1_030_931_200_005_012L, 0);

        assertThat(KeyTable.fitting(List.of(key), 79).line(key, 0))
                .startsWith("eu-west/payments/")
                .endsWith(" 1030931200005012")
                .hasSize(79);
    }

    @Test
    void aShortTokenLeavesItsRoomToTheHolder() {
        assertThat(KeyTable.fitting(List.of(Observed.held("order:42", 7, 0)), 79)
                        .header())
                .contains("WAITING TOKEN HOLDER")
                .hasSize(79);
    }
}
