package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Safeguards;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.ConnectionState;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Everything that the console knows, except for keys and events, which are delivered as {@link Changes}. This record is
 * immutable.
 *
 * @param target the server or cluster that the console is connected to, or empty
 * @param sandbox whether the target is the embedded server; without a target, whether a local server is starting
 * @param problem why the embedded server could not be started, or empty
 * @param nodes the single server, or the nodes of the cluster
 * @param replica the keys of the node that the operator has asked about, if any
 * @param client the state of the connection on which the console sends acquires and releases
 * @param clientAddresses the addresses to which requests are sent
 * @param requests a bounded list of the operator's requests, newest first
 * @param earlier the events from the target's history, once it has been read
 * @param outages the lost connections, restarts and leader changes since the target was chosen
 * @param tenure the leader's term or the single server's process; empty while there is no leader or its start is unknown
 * @param undated the keys whose longest wait may be older than is known
 * @param safeguards the marks that apply to the target now. The target itself has only those that its link has asked for
 * @param journal the entries of the nodes' journals, as far as they have arrived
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
        HistoryEvents earlier,
        OutageLog outages,
        Optional<Tenure> tenure,
        UndatedWaits undated,
        Safeguards safeguards,
        Journal journal) {
    /** The state before any server is chosen. */
    public static final ConsoleState EMPTY = new ConsoleState(
            Optional.empty(),
            false,
            Optional.empty(),
            Nodes.NONE,
            Optional.empty(),
            new ConnectionState.Closed(),
            List.of(),
            List.of(),
            HistoryEvents.NONE,
            OutageLog.NONE,
            Optional.empty(),
            UndatedWaits.NONE,
            Safeguards.NONE,
            Journal.NONE);

    /** Returns the state for a server or cluster that has just been chosen, and has not answered yet. */
    static ConsoleState connectingTo(Target chosen, boolean isSandbox) {
        return EMPTY.changed(draft -> {
            draft.target = Optional.of(chosen);
            draft.sandbox = isSandbox;
            draft.nodes = Nodes.of(chosen);
            draft.client = new ConnectionState.Connecting(chosen.client(), 1);
            draft.clientAddresses = chosen.clients();
        });
    }

    /** Returns the state of the observer connection that supplies the keys and events. */
    public Link link() {
        if (isStarting()) {
            return new Link.Connecting(1);
        }
        return problem.isEmpty() ? nodes.link() : new Link.Refused(problem.get());
    }

    /** Returns whether a server is starting on this machine, to which the console will then connect. */
    public boolean isStarting() {
        return sandbox && target.isEmpty() && problem.isEmpty();
    }

    ConsoleState starting() {
        return changed(draft -> {
            draft.sandbox = true;
            draft.problem = Optional.empty();
        });
    }

    /** Returns what the node that supplies the keys and events has reported about itself. */
    public ServerFacts facts() {
        return nodes.facts();
    }

    /** Returns the fencing tokens of the locks that this console holds, as far as it knows. */
    public Set<Long> ourTokens() {
        Set<Long> tokens = new HashSet<>();
        for (RequestEntry entry : requests) {
            if (entry.isHeld()) {
                tokens.add(entry.fencingToken());
            }
        }
        return tokens;
    }

    /** Returns whether this console holds the key with this fencing token. */
    public boolean holds(Key key, long fencingToken) {
        return heldLock(key, fencingToken).isPresent();
    }

    /** Returns the acquire with which this console holds the key with this fencing token, if it does. */
    public Optional<RequestEntry> heldLock(Key key, long fencingToken) {
        return requests.stream()
                .filter(entry -> entry.isHeld()
                        && entry.fencingToken() == fencingToken
                        && entry.key().equals(key))
                .findFirst();
    }

    /** Returns the name of the cluster's node that has this client address, or else the address. */
    public String nodeNameOf(String clientAddress) {
        return ClientAddresses.nameOf(clientAddress, nodes);
    }

    /** Returns whether the reported holder of a key is this console. */
    public boolean holds(ReportedKey key) {
        ObservedHolder holder = key.holder();
        return holder != null && holds(key.key(), holder.fencingToken());
    }

    ConsoleState withProblem(Problem next) {
        return changed(draft -> draft.problem = Optional.of(next));
    }

    /**
     * Returns a copy with other connection settings, so that a state replayed from a server's history can pass as a
     * state of the live connection.
     */
    public ConsoleState withTarget(Optional<Target> next) {
        return changed(draft -> draft.target = next);
    }

    public ConsoleState withSafeguards(Safeguards next) {
        return changed(draft -> draft.safeguards = next);
    }

    public ConsoleState withJournal(Journal next) {
        return changed(draft -> draft.journal = next);
    }

    ConsoleState withNodes(Nodes next) {
        return changed(draft -> draft.nodes = next);
    }

    ConsoleState withEarlier(HistoryEvents next) {
        return changed(draft -> draft.earlier = next);
    }

    ConsoleState withTenure(Optional<Tenure> current, UndatedWaits next) {
        return current.equals(tenure) && next.equals(undated)
                ? this
                : changed(draft -> {
                    draft.tenure = current;
                    draft.undated = next;
                });
    }

    ConsoleState withOutages(List<Outage> more) {
        return more.isEmpty() ? this : changed(draft -> draft.outages = outages.with(more));
    }

    ConsoleState withReplica(Optional<ReplicaState> next) {
        return changed(draft -> draft.replica = next);
    }

    ConsoleState withClient(ConnectionState next) {
        return changed(draft -> draft.client = next);
    }

    ConsoleState withRequests(List<RequestEntry> next) {
        return changed(draft -> draft.requests = next);
    }

    /**
     * Returns all client addresses that the server is known by, including advertised ones that get no requests. A saved
     * server's read-only or production mark applies if it has any of them.
     */
    public List<HostPort> knownClientAddresses() {
        return Stream.concat(clientAddresses.stream(), ClientAddresses.advertised(nodes))
                .distinct()
                .toList();
    }

    /** Returns this state with its client addresses updated from the addresses that the nodes advertise. */
    ConsoleState withUpdatedAddresses() {
        List<HostPort> next = target.map(chosen -> ClientAddresses.of(chosen, nodes, client, clientAddresses))
                .orElse(List.of());
        return next.equals(clientAddresses) ? this : changed(draft -> draft.clientAddresses = next);
    }

    /** Returns whether this console has force-released the lock with this fencing token, or is doing so. */
    public boolean hasForced(long fencingToken) {
        return !requests.isEmpty() && requests.stream().anyMatch(entry -> entry.forces(fencingToken));
    }

    /** Returns the reason that this console's operator gave for forcing the release of this fencing token. */
    public Optional<String> reasonForForcing(long fencingToken) {
        return requests.stream()
                .filter(entry -> entry.forces(fencingToken))
                .findFirst()
                .map(RequestEntry::reason);
    }

    private ConsoleState changed(Consumer<Draft> change) {
        Draft draft = new Draft();
        change.accept(draft);
        return new ConsoleState(
                draft.target,
                draft.sandbox,
                draft.problem,
                draft.nodes,
                draft.replica,
                draft.client,
                draft.clientAddresses,
                draft.requests,
                draft.earlier,
                draft.outages,
                draft.tenure,
                draft.undated,
                draft.safeguards,
                draft.journal);
    }

    /** A mutable copy of this state, so that a change names only what differs. */
    private final class Draft {
        Optional<Target> target = ConsoleState.this.target;
        boolean sandbox = ConsoleState.this.sandbox;
        Optional<Problem> problem = ConsoleState.this.problem;
        Nodes nodes = ConsoleState.this.nodes;
        Optional<ReplicaState> replica = ConsoleState.this.replica;
        ConnectionState client = ConsoleState.this.client;
        List<HostPort> clientAddresses = ConsoleState.this.clientAddresses;
        List<RequestEntry> requests = ConsoleState.this.requests;
        HistoryEvents earlier = ConsoleState.this.earlier;
        OutageLog outages = ConsoleState.this.outages;
        Optional<Tenure> tenure = ConsoleState.this.tenure;
        UndatedWaits undated = ConsoleState.this.undated;
        Safeguards safeguards = ConsoleState.this.safeguards;
        Journal journal = ConsoleState.this.journal;
    }
}
