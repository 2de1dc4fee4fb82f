package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.server.config.LockLimits;
import org.junit.jupiter.api.Test;

class FileHandlesTest {
    @Test
    void clientsGetTheDescriptorsBeyondTheReserveWithAWarning() {
        assertThat(new FileHandles(1_024, 100).fit(LockLimits.DEFAULT).connections())
                .isEqualTo(409);
        assertThat(new FileHandles(300, 100).shortageFor(LockLimits.DEFAULT).orElseThrow())
                .contains("300 open files, so 43 clients", "ulimit -n");
    }

    @Test
    void theSpareSeatsFitIntoTheDescriptorsToo() {
        FileHandles few = new FileHandles(1_024, 100);

        assertThat(few.fit(LockLimits.DEFAULT).connections() + Seats.maxBeyondLimit(few.spareSeats()))
                .isEqualTo(476);
        assertThat(few.fitRelayed(10_000) + Seats.maxBeyondLimit(few.relayedSpareSeats()))
                .isEqualTo(476 / 2);
    }

    @Test
    void enoughHandlesChangeNothing() {
        assertThat(new FileHandles(Long.MAX_VALUE, 0).fit(LockLimits.DEFAULT)).isEqualTo(LockLimits.DEFAULT);
        assertThat(new FileHandles(65_536, 100).shortageFor(LockLimits.DEFAULT)).isEmpty();
    }
}
