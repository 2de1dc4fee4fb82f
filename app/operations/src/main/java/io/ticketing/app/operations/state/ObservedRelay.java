package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The relay through which a server is observed. It sees only the traffic that passes through it. See
 * {@code docs/relay.md}.
 *
 * @param servers the addresses of the server or nodes behind the relay
 * @param sinceWallMillis when the relay started, by its wall clock
 * @param unreachable those of the servers to which the relay's last attempt to connect has failed
 */
public record ObservedRelay(List<String> servers, long sinceWallMillis, List<String> unreachable) {
    /** Returns the relay that these observer ports belong to, or empty if they are a server's own. */
    public static Optional<ObservedRelay> of(Nodes nodes) {
        return nodes.all().stream()
                .filter(NodeState::isRelay)
                .max(Comparator.comparing(NodeState::isLive))
                .map(node -> of(node.facts().welcome(), nodes));
    }

    /** Returns the relay that sent this welcome, or empty if a server did. No server is listed as unreachable. */
    public static Optional<ObservedRelay> of(Welcome welcome) {
        return welcome.hasRelay() ? Optional.of(of(welcome, Nodes.NONE)) : Optional.empty();
    }

    private static ObservedRelay of(Welcome welcome, Nodes nodes) {
        List<String> servers = List.copyOf(welcome.getRelay().getServersList());
        List<String> unreachable = nodes.all().stream()
                .filter(NodeState::isUnreachableForRelay)
                .map(node -> node.facts().welcome().getSlot())
                .filter(slot -> slot >= 0 && slot < servers.size())
                .map(servers::get)
                .toList();
        return new ObservedRelay(
                servers, welcome.getClock().getWallMillis() - welcome.getRelay().getUptimeMillis(), unreachable);
    }

    /** Returns sentences that say what the relay sees and since when, what it estimates, and what it cannot reach. */
    public Problem notice() {
        Problem sees = AppProblem.of(
                "relay.sees", String.join(", ", servers), Formats.dateTime(Instant.ofEpochMilli(sinceWallMillis)));
        return unreachable.isEmpty() ? sees : AppProblem.of("relay.unreachable", String.join(", ", unreachable), sees);
    }
}
