package io.ticketing.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.loop.Clocks;
import java.time.Instant;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;

class TokenFloorTest {
    private static TokenFloor at(String time) {
        return TokenFloor.byTimeOfDay(new Clocks(() -> 0, InstantSource.fixed(Instant.parse(time))));
    }

    @Test
    void tokensGoOnFromTheClockOrTheLogWhicheverIsAhead() {
        assertThat(at("2026-01-01T00:00:02Z").above(7)).isEqualTo(2_000_000);
        assertThat(at("1970-01-01T00:00:00Z").above(7)).isEqualTo(7);
        assertThat(at("2027-01-01T00:00:00Z").above(Long.MIN_VALUE)).isEqualTo(Long.MIN_VALUE);
    }
}
