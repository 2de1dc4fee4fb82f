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
        assertThat(KeyTable.fitting(List.of(key), 130).line(key, 0))
                .contains("…")
                .hasSizeBetween(129, 130);
    }
}
