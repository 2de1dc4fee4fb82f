package io.ticketing.server.relay;

import static io.ticketing.server.relay.RelayedReply.UNKNOWN_NODE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderRoutesTest {
    private final LeaderRoutes nodes = new LeaderRoutes(
            RouteLists.parse(List.of("6225,6226,6227"), List.of("10.0.0.1,10.0.0.2,10.0.0.3"), List.of()));

    @Test
    void aLeaderIsKnownByTheServersAddressOrByTheRelays() {
        assertThat(nodes.redirected(0, "10.0.0.3:5225", 1)).isEqualTo(2);
        assertThat(nodes.announced("127.0.0.1:6226", 2)).isEqualTo(1);
    }

    @Test
    void anotherSpellingLeadsToEachPossibleNodeInTurnUntilOneServes() {
        assertThat(nodes.redirected(0, "db3:5225", 10)).isEqualTo(UNKNOWN_NODE);
        assertThat(nodes.routeOrGuess("db3:5225")).hasValue(1);
        assertThat(nodes.routeOrGuess("db3:5225")).hasValue(2);
        assertThat(nodes.routeOf("db3:5225")).isEmpty();

        nodes.served(2, 11);

        assertThat(nodes.redirected(0, "db3:5225", 12)).isEqualTo(2);
        assertThat(nodes.routeOrGuess("db3:5225")).hasValue(2);
    }

    @Test
    void aLateReplyOfTheOldLeaderTeachesNothing() {
        nodes.announced("db3:5225", 10);
        nodes.served(1, 9);

        assertThat(nodes.routeOf("db3:5225")).isEmpty();
    }

    @Test
    void aMistakeIsForgottenWhenTheNodeRedirectsOrIsDown() {
        nodes.announced("db3:5225", 10);
        nodes.served(0, 11);
        assertThat(nodes.redirected(0, "db3:5225", 12)).isEqualTo(UNKNOWN_NODE);

        nodes.served(1, 13);
        assertThat(nodes.routeOf("db3:5225")).hasValue(1);
        nodes.unreachable(1);
        assertThat(nodes.routeOf("db3:5225")).isEmpty();
    }

    @Test
    void noRouteLeadsToALeaderToWhichAllNodesRedirect() {
        List.of(0, 1, 2).forEach(route -> nodes.redirected(route, "db4:5225", 1));

        assertThat(nodes.routeOrGuess("db4:5225")).isEmpty();
    }

    @Test
    void slotsFollowTheHellosOfNodesThatAreListedInAnotherOrder() {
        nodes.greeted04(0, 2);

        assertThat(List.of(nodes.nodeAt(2), nodes.nodeAt(1), nodes.nodeAt(0), nodes.nodeAt(255)))
                .containsExactly(0, 1, UNKNOWN_NODE, UNKNOWN_NODE);
    }
}
