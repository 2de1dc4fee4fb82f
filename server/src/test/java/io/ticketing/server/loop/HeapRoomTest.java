package io.ticketing.server.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.ServerConfig;
import org.junit.jupiter.api.Test;

class HeapRoomTest {
    @Test
    void aHeapThatCannotHoldTheLimitOfKeysIsNamedWithTheNextMove() {
        assertThat(new HeapRoom(128 << 20).shortageFor(ServerConfig.sandbox()).orElseThrow())
                .contains("has 128 MiB", "need 238 MiB", "-Xmx", "limits.keys");
    }

    @Test
    void oneThatCanIsNotSpokenOf() {
        assertThat(new HeapRoom(256 << 20).shortageFor(ServerConfig.sandbox())).isEmpty();
    }
}
