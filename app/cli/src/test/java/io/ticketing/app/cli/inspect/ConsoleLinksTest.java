package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.state.Journal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsoleLinksTest {
    @Test
    void aLinkHasTheServersTimeOnceANodeHasToldIt() {
        ConsoleLinks times = place -> place.at().orElseThrow().toString();
        LinkedPlace place = LinkedPlace.of(Optional.empty(), Instant.parse("2027-01-04T12:00:00Z"));
        Journal anHourAhead =
                Journal.of(new ClockMapping(System.nanoTime(), System.currentTimeMillis() + 3_600_000), List.of());

        assertThat(times.byClockOf(() -> anHourAhead).to(place)).isEqualTo("2027-01-04T13:00:00Z");
        assertThat(times.byClockOf(() -> Journal.ASKED).to(place)).isEqualTo("2027-01-04T12:00:00Z");
    }
}
