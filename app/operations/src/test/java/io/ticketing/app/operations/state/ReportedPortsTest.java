package io.ticketing.app.operations.state;

import static io.ticketing.app.operations.state.ClusterObservations.client;
import static io.ticketing.app.operations.state.ClusterObservations.follows;
import static io.ticketing.app.operations.state.ClusterObservations.notHearing;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what follows when node 0 reports that node 1 has the observer port 7000. */
class ReportedPortsTest {
    private static final HostPort REPORTED = observer(1).withPort(7_000);

    private final NodeReducer reducer = new NodeReducer();
    private final NodeFigures.Builder report = follows(1, 5, 10).addAllObserverPorts(List.of(0, 7_000, 0));
    private Nodes nodes = Nodes.NONE;

    @Test
    void aDiscoveredNodeMovesOnlyOnceItsAddressHasFailed() {
        connect(Endpoint.at(client(0)));
        assertThat(addressAfterReport()).isEqualTo(observer(1));

        lose(observer(1));

        assertThat(addressAfterReport()).isEqualTo(REPORTED);
    }

    @Test
    void aNodeThatWasGivenByItsClientAddressMovesToo() {
        connect(Endpoint.at(client(2)), Endpoint.at(client(1)), Endpoint.at(client(0)));
        lose(observer(1));

        assertThat(addressAfterReport()).isEqualTo(REPORTED);
        assertThat(nodes.all()).hasSize(3);
    }

    @Test
    void anAddressThatTheOperatorChoseStays() {
        HostPort forwarded = new HostPort("127.0.0.1", 9_001);
        connect(Endpoint.at(client(0)), new Endpoint(client(1), forwarded), Endpoint.at(client(2)));
        lose(forwarded);

        assertThat(addressAfterReport()).isEqualTo(forwarded);
    }

    @Test
    void theLastPortOfASilentNodeMovesNothing() {
        connect(Endpoint.at(client(0)));
        lose(observer(1));
        notHearing(report, 5_000, 1);

        assertThat(addressAfterReport()).isEqualTo(observer(1));
    }

    private void connect(Endpoint... given) {
        nodes = Nodes.of(new Target("", List.of(given), Tokens.NONE));
        hear(observer(0), ClusterObservations.connected(0));
    }

    private void lose(HostPort node) {
        hear(node, new Signal.Lost(node, Problem.of("nobody.listens", node), 2));
    }

    private HostPort addressAfterReport() {
        hear(observer(0), ClusterObservations.statisticsSignal(report, 1));
        return nodes.all().get(1).id();
    }

    private void hear(HostPort node, Signal signal) {
        nodes = reducer.after(nodes, nodes.node(node).orElseThrow(), signal, 1);
    }
}
