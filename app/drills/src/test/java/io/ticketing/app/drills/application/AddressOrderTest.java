package io.ticketing.app.drills.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressOrderTest {
    @ParameterizedTest
    @CsvSource({"0, 'h:2,h:3,h:1'", "2, 'h:1,h:2,h:3'"})
    void theLeaderComesLast(int leader, String expected) {
        List<HostPort> addresses = List.of(new HostPort("h", 1), new HostPort("h", 2), new HostPort("h", 3));

        assertThat(ApplicationDrill.leaderLast(addresses, leader)).isEqualTo(expected);
    }
}
