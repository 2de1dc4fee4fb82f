package io.ticketing.client;

import static io.ticketing.client.ClientFixture.acquire;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.reply.Granted;
import io.ticketing.wire.v03.reply.Moved;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/**
 * Tests a cluster whose first node accepts connections but never answers, as when it is paused or is down behind a
 * proxy.
 */
class HungNodeTest {
    @AutoClose
    private final ClientFixture fixture = new ClientFixture();

    private final List<HostPort> addresses =
            Stream.of("one", "two", "three").map(fixture::address).toList();
    private final List<ScriptedServer> nodes =
            addresses.stream().map(fixture::serve).toList();

    private NettyTicketingClient open() {
        return fixture.open(ClientOptions.to(addresses.getFirst()).withAddresses(addresses));
    }

    @Test
    void aRequestOfANewClientIsServedByTheNextNodeInTime() {
        nodes.getFirst().greetingWith("");
        var served = open().acquire(acquire("k", 0, 7));
        fixture.advanceTime(Duration.ofMillis(700));
        nodes.get(1).peer().reply(new Granted(5, 7, Key.of("k")));

        assertThat(served).isCompletedWithValue(new AcquireOutcome.Granted(5));
    }

    @Test
    void theConnectTimeoutGrowsEachRoundWhenAllNodesAreSlow() {
        nodes.forEach(node -> node.greetingWith(""));
        open();
        fixture.advanceTime(Duration.ofSeconds(5));

        assertThat(fixture.states)
                .filteredOn(ConnectionState.Waiting.class::isInstance)
                .map(state ->
                        ((ConnectionState.Waiting) state).reason().replaceAll("(?s).*nothing for (\\S+) s.*", "$1"))
                .startsWith("0.5", "0.5", "0.5", "1");
    }

    @Test
    void aLateRedirectIsNotReportedAsAWrongAddress() {
        nodes.get(1).greetingWith("");
        var late = open().acquire(acquire("k", 0, 7));
        fixture.advanceTime(Duration.ofMillis(1_900));
        nodes.getFirst().peer().reply(new Moved(addresses.get(1).toString()));
        fixture.advanceTime(Duration.ofMillis(200));

        assertThat(late)
                .isCompletedWithValueMatching(outcome -> outcome instanceof AcquireOutcome.Refused refused
                        && refused.refusal().sentence().startsWith("The leader is now " + addresses.get(1)));
    }

    @Test
    void circularRedirectsAreNotReportedAsWrongAddresses() {
        open();
        for (int i = 0; i < 12; i++) {
            int slot = i % 2;
            if (nodes.get(slot).connections() > 0 && nodes.get(slot).peer().isOpen()) {
                nodes.get(slot).peer().reply(new Moved(addresses.get(1 - slot).toString()));
            }
        }

        assertThat(fixture.states)
                .filteredOn(ConnectionState.Waiting.class::isInstance)
                .first()
                .satisfies(state -> assertThat(((ConnectionState.Waiting) state).reason())
                        .startsWith("Each node redirects to another node as the leader."));
    }
}
