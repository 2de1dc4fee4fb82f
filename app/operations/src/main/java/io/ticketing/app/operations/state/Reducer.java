package io.ticketing.app.operations.state;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Computes the next state from the current state and an action. No other class changes the state. Use it only on the
 * state thread.
 */
final class Reducer {
    private final KeyMirror keys = new KeyMirror();
    private final ReplicaComparison replica = new ReplicaComparison(keys);
    private NodeReducer nodeReducer = new NodeReducer();
    private ConnectionChangeDetector outages = new ConnectionChangeDetector();
    private WaitContinuity waits = new WaitContinuity();
    private RequestFollower follower = new RequestFollower(keys);
    private final LockRecall recall = new LockRecall();
    private final LongSupplier nanoTime;
    private String serverId = "";
    /** The nodes as they were when the operator chose the same server again, while a lock was held there. */
    private Nodes earlierNodes = Nodes.NONE;

    Reducer(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * The result of one action.
     *
     * @param changes the changes to keys and events
     */
    record Step(ConsoleState state, Changes changes) {}

    KeyMirror keys() {
        return keys;
    }

    Stream<ReportedEvent> waitingRequests() {
        return waits.waitingRequests();
    }

    Step reduce(ConsoleState state, Action action) {
        Step reported = switch (action) {
            case Action.TargetChosen chosen -> chosen(state, chosen);
            case Action.SafeguardsChanged changed -> unchanged(state.withSafeguards(changed.safeguards()));
            case Action.TargetLeft _ -> left(state);
            case Action.SandboxStarting _ -> unchanged(state.starting());
            case Action.SandboxFailed failed -> unchanged(state.withProblem(failed.problem()));
            case Action.Observed observed -> observed(state, observed);
            case Action.KeysArriving arriving -> unchanged(withProgress(state, arriving));
            case Action.HistoryRead read ->
                unchanged(read.isWanted().getAsBoolean() ? withHistory(state, read) : state);
            case Action.EarlierPartRead(Store past) -> {
                learnFrom(past);
                yield unchanged(state);
            }
            case Action.SavedEventsRead read -> savedEvents(state, read);
            case Action.JournalRead(Target target, Journal journal) ->
                unchanged(state.target().filter(target::equals).isPresent() ? state.withJournal(journal) : state);
            case Action.PortsDiffer differ -> portsDiffer(state, differ);
            case Action.LoginChanged login ->
                nodesOf(login.target(), state, nodes -> nodes.withLoginOpen(login.isOpen()));
            case Action.ClusterFound found -> nodesOf(found.target(), state, nodes -> nodes.withFound(found.cluster()));
            case Action.ClientChanged changed -> clientChanged(state, changed);
            case Action.RequestStarted started ->
                requests(state, RequestReducer.started(state.requests(), started.entry()));
            case Action.RequestSent sent ->
                request(
                        state,
                        sent.id(),
                        entry -> entry.withAttempt(Attempt.sent(
                                state.nodeNameOf(sent.address().toString()),
                                sent.address(),
                                sent.nowNanos(),
                                sent.frame())));
            case Action.RequestAnswered reply ->
                request(
                        state,
                        reply.id(),
                        entry -> entry.withLastAttempt(last ->
                                last.answered(NodeReply.of(reply.frame(), reply.nowNanos(), state::nodeNameOf))));
            case Action.RequestCutOff cut ->
                request(
                        state,
                        cut.id(),
                        entry -> entry.isRunning() ? entry.withLastAttempt(last -> last.lost(cut.nowNanos())) : entry);
            case Action.LocksRecalled recalled -> recalled(state, recalled);
            case Action.LossDismissed(long id) -> request(state, id, entry -> entry.withLock(OwnLock::dismissed));
            case Action.RequestEnded ended -> unchanged(follower.ended(state, ended, nanoTime.getAsLong()));
            case Action.Slept(long nanos) -> unchanged(follower.slept(state, nanos, nanoTime.getAsLong()));
            case Action.ReplicaChosen chosen -> unchanged(withReplicaOf(chosen.node(), state));
            case Action.DivergencesAcknowledged _ ->
                unchanged(state.withNodes(state.nodes()
                        .withDivergences(state.nodes().divergences().acknowledge())));
        };
        Step step = withDatedWaits(reported);
        keys.apply(step.changes());
        return withLiveLocks(
                action instanceof Action.Observed observed
                        ? followed(comparedWithReplica(step, observed), observed, reported.changes())
                        : step);
    }

    /** Compares the operator's locks with the keys, but only while those are current. */
    private Step withLiveLocks(Step step) {
        ConsoleState state = step.state();
        if ((state.requests().isEmpty() && !recall.hasCandidates())
                || !state.link().isLive()
                || state.nodes().otherServer().isPresent()
                || !keys.isRead()) {
            return step;
        }
        long nowNanos = nanoTime.getAsLong();
        List<RequestEntry> next =
                RequestReducer.confirmed(state.withRequests(recall.adopt(state, keys, nowNanos)), keys, nowNanos);
        return next.equals(state.requests()) ? step : new Step(state.withRequests(next), step.changes());
    }

    private Step recalled(ConsoleState state, Action.LocksRecalled recalled) {
        if (state.target().filter(recalled.target()::equals).isPresent()) {
            recall.consider(recalled.locks());
        }
        return unchanged(state);
    }

    private Step withDatedWaits(Step step) {
        if (step.changes().newServer() && step.changes().replaceAll()) {
            waits = new WaitContinuity();
        }
        Changes dated = waits.correct(step.state(), step.changes());
        return new Step(step.state().withTenure(waits.currentTenure(), waits.undated()), dated);
    }

    private void learnFrom(Store past) {
        waits.learn(past.reducer().waits);
    }

    private static Step savedEvents(ConsoleState state, Action.SavedEventsRead read) {
        Nodes given = Nodes.of(read.server());
        Nodes live = given.with(given.all().getFirst().withLink(new Link.Live()));
        String source = live.source().equals(state.nodes().source()) ? "" : live.sourceName();
        return new Step(
                state.withNodes(live).withOutages(read.outages()),
                read.changes().from(source));
    }

    private static ConsoleState withProgress(ConsoleState state, Action.KeysArriving arriving) {
        boolean isAwaited = state.target().filter(arriving.target()::equals).isPresent()
                && state.nodes().isSource(arriving.node())
                && state.link().isReading();
        return isAwaited ? state.withNodes(state.nodes().withArriving(arriving.progress())) : state;
    }

    private ConsoleState withHistory(ConsoleState state, Action.HistoryRead read) {
        learnFrom(read.past());
        List<LeaderChange> leaderChanges =
                read.past().state().nodes().leadership().changes();
        return state.withEarlier(read.events()).withNodes(state.nodes().withEarlier(leaderChanges));
    }

    /**
     * Discards all observed data when the observer port turns out to belong to another server than the client port. It
     * also marks all nodes as refused, so that their connections close.
     */
    private Step portsDiffer(ConsoleState state, Action.PortsDiffer differ) {
        if (state.target().filter(differ.target()::equals).isEmpty()) {
            return unchanged(state);
        }
        Nodes named = Nodes.of(differ.target());
        Nodes refused = named.withAll(named.all().stream()
                .map(node -> node.withLink(new Link.Refused(differ.problem())))
                .toList());
        return new Step(
                state.withNodes(refused)
                        .withEarlier(HistoryEvents.NONE)
                        .withReplica(replica.clear())
                        .withUpdatedAddresses(),
                Changes.allGone());
    }

    private ConsoleState withReplicaOf(Optional<HostPort> node, ConsoleState state) {
        return state.withReplica(node.map(chosen -> replica.choose(chosen, state.nodes(), nanoTime.getAsLong()))
                .or(replica::clear));
    }

    private Step comparedWithReplica(Step step, Action.Observed observed) {
        ConsoleState state = step.state();
        if (state.replica().isEmpty()) {
            return step;
        }
        Optional<ReplicaState> next = replica.after(state, observed, step.changes(), nanoTime.getAsLong());
        return new Step(state.withReplica(next), step.changes());
    }

    private static Step unchanged(ConsoleState state) {
        return new Step(state, Changes.NONE);
    }

    /** Takes the changes as they were reported, because the dating of waits adds old copies of keys to them. */
    private Step followed(Step step, Action.Observed observed, Changes reported) {
        return new Step(follower.observed(step.state(), observed, reported, nanoTime.getAsLong()), step.changes());
    }

    /**
     * Resets the state for a newly chosen server or cluster. Finished requests are kept only if the same one was chosen
     * again, and no other has taken its place.
     */
    private Step chosen(ConsoleState state, Action.TargetChosen chosen) {
        boolean again = state.target().filter(chosen.target()::equals).isPresent()
                && state.nodes().otherServer().isEmpty();
        if (!again || state.ourTokens().isEmpty()) {
            earlierNodes = Nodes.NONE;
        } else if (state.facts().isWelcomed()) {
            earlierNodes = state.nodes();
        }
        follower = again ? follower : new RequestFollower(keys);
        List<RequestEntry> ended = again ? state.requests() : RequestReducer.running(state.requests());
        serverId = again ? serverId : "";
        recall.consider(List.of());
        nodeReducer = new NodeReducer();
        outages = new ConnectionChangeDetector();
        replica.clear();
        return new Step(
                ConsoleState.connectingTo(chosen.target(), chosen.sandbox())
                        .withRequests(RequestReducer.left(ended))
                        .withSafeguards(chosen.safeguards()),
                Changes.allGone());
    }

    private Step left(ConsoleState state) {
        serverId = "";
        replica.clear();
        return new Step(ConsoleState.EMPTY.withRequests(RequestReducer.left(state.requests())), Changes.allGone());
    }

    private static Step nodesOf(Target target, ConsoleState state, UnaryOperator<Nodes> change) {
        boolean isCurrent = state.target().filter(target::equals).isPresent();
        return unchanged(isCurrent ? state.withNodes(change.apply(state.nodes())) : state);
    }

    private static Step requests(ConsoleState state, List<RequestEntry> next) {
        return new Step(state.withRequests(next), Changes.NONE);
    }

    private static Step request(ConsoleState state, long id, UnaryOperator<RequestEntry> change) {
        return requests(state, RequestReducer.change(state.requests(), id, change));
    }

    private static Step clientChanged(ConsoleState state, Action.ClientChanged changed) {
        boolean current = state.target().filter(changed.target()::equals).isPresent();
        return unchanged(current ? state.withClient(changed.connection()).withUpdatedAddresses() : state);
    }

    private Step observed(ConsoleState state, Action.Observed observed) {
        return state.target()
                .filter(observed.target()::equals)
                .flatMap(_ -> state.nodes().node(observed.node()))
                .filter(node -> !node.isRefused())
                .map(node -> observed.signal() instanceof Signal.Connected connected
                        ? welcomed(state, node, connected)
                        : heard(state, node, observed.signal()))
                .map(step -> stoppedIfAsking(state, step))
                .orElseGet(() -> unchanged(state));
    }

    private Step stoppedIfAsking(ConsoleState before, Step step) {
        ConsoleState state = step.state();
        return state.nodes()
                .otherServer()
                .filter(_ -> before.nodes().otherServer().isEmpty())
                .map(other -> RequestReducer.stopped(state.requests(), other, nanoTime.getAsLong()))
                .map(stopped -> new Step(state.withRequests(stopped), step.changes()))
                .orElse(step);
    }

    /** Of another server that is not shown, only the end of its connection counts. */
    private Step heard(ConsoleState state, NodeState node, Signal signal) {
        Nodes nodes = state.nodes();
        Optional<OtherServer> hidden = nodes.otherAt(node.id()).filter(other -> !other.isShownAs(node));
        if (hidden.isEmpty()) {
            return signal(state, node, signal);
        }
        if (!(signal instanceof Signal.Lost || signal instanceof Signal.Refused)) {
            return unchanged(state);
        }
        Optional<OtherServer> open = hidden.filter(other -> !other.isOutvotedIn(nodes));
        return signal(state.withNodes(nodes.withOtherAt(node.id(), open)), node, signal);
    }

    /** Judges each welcome by the last facts of the chosen server, whoever has answered since. */
    private Step welcomed(ConsoleState state, NodeState node, Signal.Connected connected) {
        Nodes nodes = state.nodes();
        Nodes known = node.facts().isWelcomed() ? nodes.asChosen() : earlierNodes;
        Optional<OtherServer> found =
                OtherServer.revealedBy(connected.welcome(), node.id(), known, nanoTime.getAsLong());
        ConsoleState judged = state.withNodes(nodes.withOtherAt(node.id(), found));
        return found.map(other -> otherAnswers(judged, node, connected, other))
                .or(() -> nodes.otherAt(node.id()).map(other -> chosenIsBack(judged, node, connected, other)))
                .orElseGet(() -> signal(state, node, connected));
    }

    private Step otherAnswers(ConsoleState state, NodeState node, Signal.Connected connected, OtherServer other) {
        Welcome welcome = connected.welcome();
        recall.noteOtherServer(welcome.getServerId(), nanoTime.getAsLong());
        if (welcome.getServerId().equals(node.facts().welcome().getServerId())) {
            return signal(state, node, connected);
        }
        Step step = other.canBeShownIn(state.nodes(), welcome)
                ? afresh(state, node, connected)
                : signal(state, other.chosen(), new Signal.Lost(node.id(), other.what(), nanoTime.getAsLong()));
        return announced(step, other.what(), welcome);
    }

    private Step chosenIsBack(ConsoleState state, NodeState node, Signal.Connected connected, OtherServer other) {
        Problem back = AppProblem.of("outage.other.back", node.endpoint().client());
        Welcome welcome = connected.welcome();
        if (!other.isShownAs(node)) {
            return announced(signal(state, node, connected), back, welcome);
        }
        if (other.chosen().isOfCluster()) {
            return announced(afresh(state, node, connected), back, welcome);
        }
        // The other server may have been a cluster, whose nodes were discovered.
        Nodes single = state.nodes().isCluster() ? Nodes.of(state.target().orElseThrow()) : state.nodes();
        Step step = announced(afresh(state.withNodes(single), node, connected), back, welcome);
        return ConnectionChangeDetector.restart(other.chosen(), welcome)
                .map(restart -> announced(
                        new Step(follower.restarted(step.state(), nanoTime.getAsLong()), step.changes()),
                        restart,
                        welcome))
                .orElse(step);
    }

    private static Step announced(Step step, Problem news, Welcome welcome) {
        Outage outage = new Outage(news, welcome.getClock().getWallMillis());
        return new Step(step.state().withOutages(List.of(outage)), step.changes());
    }

    /** Observes the server behind a node's address as if for the first time, so that nothing takes it for a restart. */
    private Step afresh(ConsoleState state, NodeState node, Signal.Connected connected) {
        NodeState unknown = node.withFacts(ServerFacts.NONE);
        outages.forgetLoss(node.id());
        Step step = signal(state.withNodes(state.nodes().with(unknown)), unknown, connected);
        return state.nodes().isSource(node.id())
                ? new Step(step.state().withEarlier(HistoryEvents.NONE), Changes.allGone())
                : step;
    }

    private Step signal(ConsoleState state, NodeState node, Signal signal) {
        Nodes nodes = nodeReducer
                .after(state.nodes(), node, signal, nanoTime.getAsLong())
                .withoutOutvoted(nanoTime.getAsLong());
        Nodes settled = nodes.withUpdatedLeader(nanoTime.getAsLong());
        Changes changes = nodes.isSource(node.id())
                ? state.earlier().newIn(changes(settled, signal), node.facts())
                : Changes.NONE;
        ConsoleState after = state.withNodes(settled)
                .withOutages(outages.find(state.nodes(), settled, node, signal, nanoTime.getAsLong()));
        return new Step(
                signal instanceof Signal.Connected ? after.withUpdatedAddresses() : after,
                changes.from(newSource(state.nodes(), settled)));
    }

    private static String newSource(Nodes before, Nodes now) {
        boolean same = now.source().equals(before.source()) || !now.isCluster();
        return same ? "" : now.sourceName();
    }

    /**
     * Returns the changes to keys and events in a message from the node that supplies them. In a cluster, incremental
     * changes are ignored until the leader's snapshot has arrived.
     */
    private Changes changes(Nodes nodes, Signal signal) {
        if (signal instanceof Signal.Connected connected && !nodes.isCluster()) {
            return connected(connected.welcome());
        }
        boolean isEarly = signal instanceof Signal.Delta && nodes.isCluster() && !nodes.isRead();
        return isEarly ? Changes.NONE : Changes.of(signal);
    }

    /** Detects the restart of a single server, which resets its events. */
    private Changes connected(Welcome welcome) {
        String id = welcome.getServerId();
        boolean newServer = !serverId.isEmpty() && !serverId.equals(id);
        serverId = id;
        return Changes.ofServer(newServer);
    }
}
