package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ForceReleaser;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.connection.Network;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatuses;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.Connections;
import io.ticketing.app.operations.state.session.WantedConnections;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.client.WireTap;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operator's intents in order on its own thread. The console opens connections and sends requests only here,
 * so this class also refuses the requests that are not permitted. Each request is written to the audit trail before it
 * is sent. Results are reported by updating the console's state.
 */
public final class IntentRunner implements AutoCloseable {
    /** The observer protocol reports the queues of at most this many keys. */
    private static final int MAX_WATCHED_QUEUES = 64;

    private final ExecutorService thread = new SerialExecutor("console-intents");
    private final AcquireClients acquireClients = new AcquireClients();
    private final Store store;
    private final Network network;
    private final Sandbox sandbox;
    private final LongSupplier nanoTime;
    private final AuditTrail audit;
    private final RequestGuard guard;
    private final Store.Subscription storeSubscription;
    private @Nullable Connections connections;
    private Set<Key> watched = Set.of();
    private long lastRequestId;
    /** Accessed only on the thread that updates the console's state. */
    private WantedConnections lastWanted = WantedConnections.of(ConsoleState.EMPTY);
    /** Accessed only on the thread that updates the console's state. */
    private List<RequestEntry> lastRequests = List.of();

    public IntentRunner(
            Store store,
            Network network,
            Sandbox sandbox,
            LongSupplier nanoTime,
            AuditTrail audit,
            RequestGuard guard) {
        this.audit = audit;
        this.guard = guard;
        this.store = store;
        this.network = network;
        this.sandbox = sandbox;
        this.nanoTime = nanoTime;
        this.storeSubscription = store.listen((state, _) -> follow(state));
    }

    /**
     * Updates the connections and the audit trail after the console's state has changed. Only that state records which
     * nodes exist and which node leads.
     */
    private void follow(ConsoleState state) {
        WantedConnections wanted = WantedConnections.of(state);
        if (!wanted.equals(lastWanted)) {
            lastWanted = wanted;
            thread.execute(() -> adjust(wanted));
        }
        if (!state.requests().equals(lastRequests)) {
            lastRequests = state.requests();
            List<RequestEntry> requests = lastRequests;
            thread.execute(() -> {
                audit.follow(requests);
                acquireClients.closeFinished(requests);
                watchQueues(watched);
            });
        }
    }

    private void adjust(WantedConnections wanted) {
        Connections current = connections;
        if (current == null || wanted.target().filter(current::isTo).isEmpty()) {
            return;
        }
        // A newly discovered node may be marked as production or read-only. All views read these marks from the Target
        // object, so reconnect with a Target that has the marks.
        Target target = current.target();
        List<HostPort> found = wanted.knownClientAddresses().stream()
                .filter(node -> !target.clients().contains(node))
                .toList();
        Target marked = guard.withSavedSafeguards(found, target);
        if (marked.equals(target)) {
            current.reconcile(wanted);
        } else {
            connect(marked, false);
        }
    }

    /**
     * Runs the operator's command asynchronously. Any thread may call this method. Commands are dropped after
     * {@link #close}.
     */
    public void run(Intent intent) {
        thread.execute(() -> runNow(intent));
    }

    private void runNow(Intent intent) {
        switch (intent) {
            case Intent.Connect connect ->
                connect(guard.withSavedSafeguards(connect.target().clients(), connect.target()), false);
            case Intent.StartSandbox start -> startSandbox(start.withLoad());
            case Intent.StartLocalCluster start -> startLocalCluster(start.nodes());
            case Intent.Disconnect _ -> disconnect();
            case Intent.WatchQueues watch -> watchQueues(watch.keys());
            case Intent.RequestTo(Optional<Target> shown, Intent.Request request) ->
                runNow(request, refusalUnlessAt(shown));
            case Intent.Request request -> runNow(request, Optional.empty());
            case Intent.CancelAcquire cancel -> cancel(cancel.requestId());
            case Intent.ShowReplica show -> store.dispatch(new Action.ReplicaChosen(show.node()));
            case Intent.AcknowledgeDivergences _ -> store.dispatch(new Action.DivergencesAcknowledged());
        }
    }

    private void runNow(Intent.Request request, Optional<Problem> whyNot) {
        switch (request) {
            case Intent.Acquire acquire -> acquire(acquire, whyNot);
            case Intent.Release release -> release(release, release.isOursIn(store.state()), whyNot);
            case Intent.ForceRelease force -> forceRelease(force.request(), whyNot);
        }
    }

    private void connect(Target chosen, boolean isSandbox) {
        Target target = guard.withSafeguards(chosen);
        closeConnections();
        store.dispatch(new Action.TargetChosen(target, isSandbox));
        Connections opened = new Connections(store, network, target);
        connections = opened;
        opened.watchQueues(watched);
        opened.reconcile(WantedConnections.first(target));
    }

    private void startSandbox(boolean withLoad) {
        disconnect();
        store.dispatch(new Action.SandboxStarting());
        show(sandbox.start(withLoad), true);
    }

    private void startLocalCluster(int nodes) {
        disconnect();
        store.dispatch(new Action.SandboxStarting());
        show(sandbox.startCluster(nodes), false);
    }

    private void show(Sandbox.Start outcome, boolean isSandbox) {
        switch (outcome) {
            case Sandbox.Start.Running running -> connect(running.target(), isSandbox);
            case Sandbox.Start.Failed failed -> store.dispatch(new Action.SandboxFailed(failed.problem()));
        }
    }

    private void disconnect() {
        closeConnections();
        store.dispatch(new Action.TargetLeft());
    }

    /**
     * Watches these queues, also after the next connect. It adds those in which the console waits, because they show its
     * place.
     */
    private void watchQueues(Set<Key> keys) {
        watched = keys;
        if (connections != null) {
            Stream<Key> awaited = store.state().requests().stream()
                    .filter(RequestEntry::isWaiting)
                    .map(RequestEntry::key);
            connections.watchQueues(Stream.concat(keys.stream(), awaited)
                    .distinct()
                    .limit(MAX_WATCHED_QUEUES)
                    .collect(Collectors.toSet()));
        }
    }

    private void acquire(Intent.Acquire wanted, Optional<Problem> whyNot) {
        RequestEntry asked = RequestEntry.acquire(
                ++lastRequestId,
                wanted.key(),
                wanted.waitSeconds(),
                wanted.leaseSeconds(),
                wanted.owner(),
                nanoTime.getAsLong());
        RequestEntry entry = wanted.isOwnerTyped() ? asked.withTypedOwner() : asked;
        AcquireRequest request = new AcquireRequest(
                KeySet.of(wanted.key()), wanted.waitSeconds(), wanted.leaseSeconds(), wanted.owner());
        start(entry, whyNot)
                .ifPresent(route -> send(route, entry, request.keys(), () -> sendAcquire(route, entry, request)));
    }

    private CompletableFuture<RequestStatus> sendAcquire(Route route, RequestEntry entry, AcquireRequest request) {
        TicketingClient client = entry.isWaiting() ? route.connections().openExtraClient() : route.client();
        CompletableFuture<RequestStatus> reply =
                client.acquire(request, tap(client, entry.id())).thenApply(RequestStatuses::acquire);
        return entry.isWaiting() ? acquireClients.add(entry, client, reply) : reply;
    }

    private void cancel(long requestId) {
        Optional<Target> asked = target();
        // The reply proves that the lock is ours, even if the store has not heard of it yet.
        acquireClients.cancel(
                requestId, granted -> thread.execute(() -> release(granted, true, refusalUnlessAt(asked))));
    }

    private Optional<Problem> refusalUnlessAt(Optional<Target> shown) {
        return target().flatMap(target -> guard.refusalReason(target, shown));
    }

    private void release(Intent.Release wanted, boolean isOurs, Optional<Problem> whyNot) {
        RequestEntry entry = RequestEntry.release(
                ++lastRequestId,
                RequestEntry.Kind.RELEASE,
                wanted.key(),
                wanted.fencingToken(),
                "",
                nanoTime.getAsLong());
        Optional<Problem> notOurs = isOurs ? Optional.empty() : Optional.of(AppProblem.of("release.foreign"));
        start(entry, whyNot)
                .map(route -> new Route(
                        route.connections(), acquireClients.holderOf(wanted).orElse(route.client())))
                .ifPresent(route -> notOurs.ifPresentOrElse(
                        problem -> end(entry.id(), new RequestStatus.Refused(problem)),
                        () -> send(route, entry, wanted.keys(), () -> sendRelease(route, entry, wanted))));
    }

    private CompletableFuture<RequestStatus> sendRelease(Route route, RequestEntry entry, Intent.Release wanted) {
        TicketingClient client = route.client();
        return client.release(new ReleaseRequest(wanted.keys(), wanted.fencingToken()), tap(client, entry.id()))
                .thenApply(RequestStatuses::release);
    }

    private void forceRelease(ForceReleaseRequest request, Optional<Problem> whyNot) {
        List<RequestEntry> releases = request.requests(lastRequestId + 1, nanoTime.getAsLong());
        lastRequestId += releases.size();
        ListedReleases listed = new ListedReleases(releases, () -> ++lastRequestId);
        long id = listed.entry().id();
        Consumer<List<ReleaseResult>> show = results -> end(id, listed.status(results, nanoTime.getAsLong()));
        start(listed.entry(), whyNot).ifPresent(route -> {
            TicketingClient client = route.client();
            if (listed.isBatch()) {
                show.accept(List.of());
            }
            var _ = new ForceReleaser(route.target(), client, () -> nodeOf(client), audit, thread)
                    .release(request, releases, listed.isBatch() ? WireTap.NONE : tap(client, id), show)
                    .thenAccept(show);
        });
    }

    /** The server or cluster to which a request goes, and the client that sends the request. */
    private record Route(Connections connections, TicketingClient client) {
        Target target() {
            return connections.target();
        }
    }

    /**
     * Adds the request to the console's list of requests, and returns the server and the client for sending it. If the
     * request may not be sent, it is marked as refused and the result is empty.
     */
    private Optional<Route> start(RequestEntry entry, Optional<Problem> whyNot) {
        store.dispatch(new Action.RequestStarted(entry));
        Connections current = connections;
        TicketingClient client = current == null ? null : current.client();
        if (current == null || client == null) {
            end(entry.id(), new RequestStatus.Refused(AppProblem.of("unconnected")));
            return Optional.empty();
        }
        Optional<Problem> refusal = whyNot.or(() -> guard.refusalReason(current.target()));
        refusal.ifPresent(problem -> end(entry.id(), new RequestStatus.Refused(problem)));
        return refusal.isPresent() ? Optional.empty() : Optional.of(new Route(current, client));
    }

    /** Writes an acquire or an ordinary release to the audit trail, and sends it only if that succeeded. */
    private void send(
            Route route, RequestEntry entry, KeySet keys, Supplier<CompletableFuture<RequestStatus>> request) {
        audit.begin(route.target(), nodeOf(route.client()), entry, keys)
                .ifPresentOrElse(
                        why -> end(entry.id(), new RequestStatus.Refused(AppProblem.of("audit.unsent", why))), () -> {
                            var _ = request.get().thenAccept(status -> end(entry.id(), status));
                        });
    }

    private Optional<Target> target() {
        return Optional.ofNullable(connections).map(Connections::target);
    }

    private static String nodeOf(TicketingClient client) {
        return client.connection() instanceof ConnectionState.Connected connected
                ? connected.address().toString()
                : "";
    }

    private void end(long id, RequestStatus status) {
        store.dispatch(new Action.RequestEnded(id, status, nanoTime.getAsLong()));
    }

    private WireTap tap(TicketingClient asked, long id) {
        return new WireTap() {
            // A reply has the wire of its request. A client that is closing no longer tells its wire.
            private WireVersion wire = WireVersion.V0_3;

            @Override
            public void sent(byte[] frame) {
                if (asked.connection() instanceof ConnectionState.Connected connected) {
                    wire = connected.wire();
                }
                seen(true, frame);
            }

            @Override
            public void received(byte[] frame) {
                seen(false, frame);
            }

            private void seen(boolean sent, byte[] frame) {
                store.dispatch(new Action.RequestFrame(id, new RequestEntry.Frame(sent, wire, frame)));
            }
        };
    }

    private void closeConnections() {
        acquireClients.closeAll();
        if (connections != null) {
            connections.close();
            connections = null;
        }
    }

    /** Closes all connections, stops any demo server or local cluster, and waits until that is done. */
    @Override
    public void close() {
        if (thread.isShutdown()) {
            return;
        }
        storeSubscription.close();
        thread.execute(() -> {
            closeConnections();
            audit.close();
            sandbox.close();
        });
        thread.close();
    }
}
