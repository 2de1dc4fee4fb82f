package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.FakeTraffic;
import io.ticketing.app.drills.faults.clients.Hardship;
import io.ticketing.server.relay.RelayedConnection;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work past a lease and the hardships must agree on whether there was a second holder. Leases last 3 s. */
class SecondHolderTest {
    private final FakeTraffic traffic = new FakeTraffic();
    private final RelayedConnection first = traffic.connect(1);
    private final RelayedConnection second = traffic.connect(2);

    @ParameterizedTest
    @ValueSource(ints = {2_995, 4_000})
    void aGrantBeforeTheReleaseCountsEvenIfTheLeaseSeemsToRunStill(int millis) {
        traffic.grant(first, "k", 1);
        traffic.pass(Duration.ofMillis(millis));
        traffic.grant(second, "k", 2);
        traffic.release(first, "k", 1);

        assertSecondHolder(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aProcessThatHasEndedMeetsNone(int seconds) {
        traffic.grant(first, "k", 1);
        traffic.pass(Duration.ofSeconds(seconds));
        traffic.exit(first);
        traffic.pass(Duration.ofSeconds(5));
        traffic.grant(second, "k", 2);

        assertSecondHolder(false);
    }

    @Test
    void aMarkerThatIsSetAgainIsNone() {
        traffic.grant(first, "seen", 1, 0, 1);
        traffic.grant(first, "k", 2);
        traffic.release(first, "k", 2);
        traffic.pass(Duration.ofSeconds(2));
        traffic.grant(second, "seen", 3, 0, 1);

        assertSecondHolder(false);
    }

    private void assertSecondHolder(boolean isExpected) {
        ClientActivity activity = traffic.control().activity();
        assertThat(activity.whoMet(Hardship.TAKEN_OVER)).hasSize(isExpected ? 1 : 0);
        assertThat(Overrun.allIn(activity, traffic.nanos()))
                .filteredOn(overrun -> overrun.takeover().isPresent())
                .hasSize(isExpected ? 1 : 0);
    }
}
