package io.ticketing.app.state;

import io.ticketing.client.ConnectionState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * All that the console knows, but for the keys and events, which travel as changes. Immutable.
 *
 * @param target what it is connected to, or empty
 * @param sandbox whether the target is the embedded server; without a target, whether one is being started
 * @param problem why the embedded server could not be started, or empty
 * @param nodes the server, or the nodes of the cluster
 * @param replica a follower's keys beside the leader's, if they were asked for
 * @param client how the client connection stands
 * @param clientAddresses where requests go
 * @param requests the operator's requests, newest first, a bounded number
 * @param earlier what the past of the target told, once it is read
 * @param outages lost connections, restarts and changes of leader since the target was chosen
 * @param inherited the last known addresses of holders. Unlike the rest, it goes on learning from later steps
 */
public record ConsoleState(
        Optional<Target> target,
        boolean sandbox,
        Optional<Problem> problem,
        Nodes nodes,
        Optional<ReplicaState> replica,
        ConnectionState client,
        List<HostPort> clientAddresses,
        List<RequestEntry> requests,
        EarlierEvents earlier,
        OutageLog outages,
        InheritedHolders inherited) {
    /** At the start. */
    public static final ConsoleState EMPTY = new ConsoleState(
            Optional.empty(),
            false,
            Optional.empty(),
            Nodes.NONE,
            Optional.empty(),
            new ConnectionState.Closed(),
            List.of(),
            List.of(),
            EarlierEvents.NONE,
            OutageLog.NONE,
            InheritedHolders.NONE);

    /** How the keys and events that are shown stand. */
    public Link link() {
        if (isStarting()) {
            return new Link.Connecting(1);
        }
        return problem.isEmpty() ? nodes.link() : new Link.Refused(problem.get());
    }

    /** Whether a server is being started on this machine, to be looked at. */
    public boolean isStarting() {
        return sandbox && target.isEmpty() && problem.isEmpty();
    }

    ConsoleState starting() {
        return new ConsoleState(
                target,
                true,
                Optional.empty(),
                nodes,
                replica,
                client,
                clientAddresses,
                requests,
                earlier,
                outages,
                inherited);
    }

    /** What the server that they come from said of itself. */
    public ServerFacts facts() {
        return nodes.facts();
    }

    /** Tokens of locks that were granted to us here and not seen gone since. */
    public Set<Long> ourTokens() {
        Set<Long> tokens = new HashSet<>();
        for (RequestEntry entry : requests) {
            if (entry.status() instanceof RequestStatus.Granted granted && granted.held()) {
                tokens.add(granted.fencingToken());
            }
        }
        return tokens;
    }

    ConsoleState withProblem(Problem next) {
        return new ConsoleState(
                target,
                sandbox,
                Optional.of(next),
                nodes,
                replica,
                client,
                clientAddresses,
                requests,
                earlier,
                outages,
                inherited);
    }

    /** The same as a state of this target, for its past. */
    public ConsoleState withTarget(Optional<Target> next) {
        return new ConsoleState(
                next, sandbox, problem, nodes, replica, client, clientAddresses, requests, earlier, outages, inherited);
    }

    ConsoleState withNodes(Nodes next) {
        return new ConsoleState(
                target,
                sandbox,
                problem,
                next,
                replica,
                client,
                clientAddresses,
                requests,
                earlier,
                outages,
                inherited);
    }

    ConsoleState withEarlier(EarlierEvents next) {
        return new ConsoleState(
                target, sandbox, problem, nodes, replica, client, clientAddresses, requests, next, outages, inherited);
    }

    ConsoleState withOutages(List<Outage> more) {
        return more.isEmpty()
                ? this
                : new ConsoleState(
                        target,
                        sandbox,
                        problem,
                        nodes,
                        replica,
                        client,
                        clientAddresses,
                        requests,
                        earlier,
                        outages.with(more),
                        inherited);
    }

    ConsoleState withReplica(Optional<ReplicaState> next) {
        return new ConsoleState(
                target, sandbox, problem, nodes, next, client, clientAddresses, requests, earlier, outages, inherited);
    }

    ConsoleState withClient(ConnectionState next) {
        return new ConsoleState(
                target, sandbox, problem, nodes, replica, next, clientAddresses, requests, earlier, outages, inherited);
    }

    ConsoleState withRequests(List<RequestEntry> next) {
        return new ConsoleState(
                target, sandbox, problem, nodes, replica, client, clientAddresses, next, earlier, outages, inherited);
    }

    /** With the client addresses that follow from what the nodes tell. */
    ConsoleState addressed() {
        List<HostPort> next = target.map(chosen -> ClientAddresses.of(chosen, nodes, client, clientAddresses))
                .orElse(List.of());
        return next.equals(clientAddresses)
                ? this
                : new ConsoleState(
                        target, sandbox, problem, nodes, replica, client, next, requests, earlier, outages, inherited);
    }
}
