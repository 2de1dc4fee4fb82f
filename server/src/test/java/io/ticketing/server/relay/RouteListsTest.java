package io.ticketing.server.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

class RouteListsTest {
    private static List<RelayRoute> parse(String listen, String server) {
        return RouteLists.parse(List.of(listen), List.of(server), List.of());
    }

    @Test
    void aNodeHasTheSameIndexInTheListsOfBothWires() {
        List<RelayRoute> routes = RouteLists.parse(
                List.of("0.0.0.0:6225,6226", "0.0.0.0:7225,7226"),
                List.of("db1,db2", "db1:5425,db2:5425"),
                List.of("relay:6225,6226", "relay:7225,7226"));

        assertThat(routes).extracting(RelayRoute::node).containsExactly(0, 1, 0, 1);
        assertThat(routes.getLast())
                .isEqualTo(new RelayRoute(
                        1, new HostPort("0.0.0.0", 7226), new HostPort("db2", 5425), new HostPort("relay", 7226)));
    }

    @Test
    void listsOfDifferentLengthsAreRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("6225", "db1,db2,db3"))
                .withMessageContaining("1 and 3");
    }

    @Test
    void aRelayThatWouldConnectToItselfIsRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> parse("6225,6226", "6226,5225"));
        assertThatIllegalArgumentException().isThrownBy(() -> parse("0.0.0.0:5225", "localhost"));
        assertThat(parse("0.0.0.0:5225", "db1")).hasSize(1);
    }

    @Test
    void openingALocalServerToOtherMachinesGivesAWarning() {
        assertThat(RouteLists.exposureWarning(parse("0.0.0.0:6225", "5225"))).isPresent();
        assertThat(RouteLists.exposureWarning(parse("6225", "5225"))).isEmpty();
    }
}
