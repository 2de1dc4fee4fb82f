package io.ticketing.app.ui.drill;

import io.ticketing.app.drill.DrillOrder;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Target;
import io.ticketing.client.ClientOptions;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.List;
import java.util.Optional;

/** What the console is connected to, as far as a drill can run on it. */
sealed interface DrillTarget {
    /** Nothing. */
    record Nothing() implements DrillTarget {}

    /** A server in single mode, or the nodes of a cluster are not known yet. */
    record Single() implements DrillTarget {}

    /** A cluster. */
    record Cluster(DrillOrder.Running place) implements DrillTarget {}

    /** @param identity of the cluster that clients belong to, if they were told one */
    static DrillTarget of(ConsoleState state, Optional<IdentityFingerprint> identity) {
        if (state.target().isEmpty()) {
            return new Nothing();
        }
        Target target = state.target().get();
        return state.nodes().isCluster() && !state.clientAddresses().isEmpty()
                ? new Cluster(place(target, state, identity))
                : new Single();
    }

    private static DrillOrder.Running place(Target target, ConsoleState state, Optional<IdentityFingerprint> identity) {
        List<HostPort> observers =
                state.nodes().all().stream().map(NodeState::id).toList();
        ClientOptions clients = ClientOptions.to(state.clientAddresses().getFirst())
                .withAddresses(state.clientAddresses())
                .withClientToken(target.tokens().client())
                .withIdentity(identity)
                .withTls(target.tls());
        return new DrillOrder.Running(clients, observers, target.tokens().observer(), target.safeguards());
    }
}
