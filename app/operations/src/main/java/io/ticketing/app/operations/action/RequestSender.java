package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.action.audit.UnfinishedAcquire;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ForceReleaser;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RecalledLock;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestEntry.Kind;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatuses;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.session.Connections;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.KeySet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Sends the operator's acquires and releases, and refuses those that are not permitted. Each request is written to the
 * audit trail before it is sent. Use this class only on the thread of the {@link IntentRunner}.
 */
final class RequestSender {
    private static final long SHARING_PAUSE_MILLIS = 250;

    private final RequestClients clients;
    private final Map<Long, Handover> handovers = new HashMap<>();
    /** The handovers whose release has been sent. Cancelling their acquire would give the key away. */
    private final Set<Long> committed = new HashSet<>();

    private final Store store;
    private final LongSupplier nanoTime;
    private final AuditTrail audit;
    private final RequestGuard guard;
    private final ServerCheckpoint checkpoint;
    private final Executor thread;
    private final Executor blocking;
    private final Supplier<Optional<Connections>> connections;
    private final ReasonSharing reasons;
    private long lastRequestId;

    /** The server or cluster to which a request goes, and the client that is shared by the requests to it. */
    private record Route(Connections connections, TicketingClient client) {
        Target target() {
            return connections.target();
        }
    }

    RequestSender(
            Store store,
            LongSupplier nanoTime,
            AuditTrail audit,
            RequestGuard guard,
            IntentRunner.Threads threads,
            Supplier<Optional<Connections>> connections,
            Consumer<Problem> warnings) {
        this.reasons = new ReasonSharing(
                store,
                nanoTime,
                CompletableFuture.delayedExecutor(SHARING_PAUSE_MILLIS, TimeUnit.MILLISECONDS, threads.serial()),
                warnings);
        this.store = store;
        this.nanoTime = nanoTime;
        this.audit = audit;
        this.guard = guard;
        this.checkpoint = new ServerCheckpoint(store::state, nanoTime);
        this.thread = threads.serial();
        this.blocking = threads.blocking();
        this.clients = new RequestClients(blocking);
        this.connections = connections;
    }

    /** Sends a request that may go only to the server that was shown when the operator made it. */
    void sendTo(Optional<Target> shown, Intent.Request request) {
        send(request, refusalUnlessAt(shown));
    }

    /** Sends a request, or lists it as refused for the given reason. */
    void send(Intent.Request request, Optional<Problem> whyNot) {
        switch (request) {
            case Intent.Acquire acquire -> acquire(acquire, "", whyNot);
            case Intent.Keep keep -> keep(keep, whyNot);
            case Intent.Release release -> release(release, whyNot);
            case Intent.ActorAcquire acquire -> acquireAsActor(acquire, whyNot);
            case Intent.ActorRelease release -> releaseAsActor(release, whyNot);
            case Intent.ForceRelease force -> forceRelease(force.request(), whyNot);
        }
    }

    private Optional<Problem> refusalUnlessAt(Optional<Target> shown) {
        return target().flatMap(target -> guard.refusalReason(target, shown));
    }

    private Optional<Target> target() {
        return connections.get().map(Connections::target);
    }

    private void acquire(Intent.Acquire wanted, String actor, Optional<Problem> whyNot) {
        RequestEntry entry = RequestEntry.acquire(
                        ++lastRequestId,
                        wanted.key(),
                        wanted.waitSeconds(),
                        wanted.leaseSeconds(),
                        wanted.owner(),
                        nanoTime.getAsLong())
                .withOrigin(origin -> origin.withTypedOwner(wanted.isOwnerTyped())
                        .withNode(wanted.node())
                        .asActor(actor));
        start(entry, whyNot).ifPresent(route -> sendAcquire(route, entry));
    }

    /** An actor's owner does not tell its requests apart, so it counts as a typed one. */
    private void acquireAsActor(Intent.ActorAcquire wanted, Optional<Problem> whyNot) {
        acquire(
                new Intent.Acquire(wanted.key(), wanted.waitSeconds(), wanted.leaseSeconds(), wanted.owner(), true),
                wanted.actor(),
                whyNot);
    }

    private void releaseAsActor(Intent.ActorRelease wanted, Optional<Problem> whyNot) {
        Intent.Release release = new Intent.Release(wanted.key(), wanted.fencingToken());
        RequestEntry entry = entryOf(release).withOrigin(origin -> origin.asActor(wanted.actor()));
        boolean isAllowed = store.ask((state, keys) -> ActorTokens.mayRelease(
                        release, state, Optional.ofNullable(keys.all().get(release.key()))))
                .orElse(false);
        start(entry, whyNot.or(() -> isAllowed ? Optional.empty() : Optional.of(AppProblem.of("release.foreign"))))
                .ifPresent(route -> sendRelease(route, entry, release, holderOf(release, route), this::isWritable));
    }

    private void keep(Intent.Keep wanted, Optional<Problem> whyNot) {
        store.state().requests().stream()
                .filter(lock -> lock.id() == wanted.requestId())
                .findFirst()
                .ifPresent(lock -> {
                    RequestEntry entry = RequestEntry.acquire(
                                    ++lastRequestId,
                                    lock.key(),
                                    Handover.WAIT_SECONDS,
                                    wanted.leaseSeconds(),
                                    wanted.owner(),
                                    nanoTime.getAsLong())
                            .withOrigin(origin -> origin.replacing(lock));
                    start(entry, whyNot.or(() -> whyNotKeep(lock))).ifPresent(route -> sendAcquire(route, entry));
                });
    }

    private Optional<Problem> whyNotKeep(RequestEntry lock) {
        if (!lock.isHeldAt(nanoTime.getAsLong())) {
            return Optional.of(AppProblem.of("keep.lost"));
        }
        return store.state().nodes().isRelay() ? Optional.of(AppProblem.of("keep.relay")) : Optional.empty();
    }

    private void sendAcquire(Route route, RequestEntry entry) {
        AcquireRequest request =
                new AcquireRequest(KeySet.of(entry.key()), entry.waitSeconds(), entry.leaseSeconds(), entry.owner());
        send(route, entry, request.keys(), route.client(), client -> {
            RequestTap tap = tap(client, entry, this::isWritable);
            if (entry.origin().isHandover()) {
                handovers.put(entry.id(), new Handover(client, tap));
            }
            return client.acquire(request, tap).thenApply(RequestStatuses::acquire);
        });
    }

    /** Takes an acquire out of its queue. If the key has been granted meanwhile, it is released. */
    void cancel(long requestId) {
        if (committed.contains(requestId)) {
            return;
        }
        handovers.remove(requestId);
        Optional<Target> asked = target();
        clients.cancel(requestId, granted -> thread.execute(() -> giveBack(granted, asked)));
    }

    /**
     * Releases the grant of a cancelled acquire. The reply proves that the lock is ours, even if the store has not heard of
     * it yet. This is a part of cancelling, which a read-only mark does not prevent.
     */
    private void giveBack(Intent.Release granted, Optional<Target> asked) {
        RequestEntry entry = entryOf(granted);
        startDespiteMarks(entry, refusalUnlessAt(asked))
                .ifPresent(route -> sendRelease(route, entry, granted, holderOf(granted, route), () -> true));
    }

    private TicketingClient holderOf(Intent.Release lock, Route route) {
        return clients.holderOf(lock)
                .filter(client -> !checkpoint.leadsElsewhere(client))
                .orElse(route.client());
    }

    private boolean isWritable() {
        return !guard.safeguards().readOnly();
    }

    private Optional<Problem> refusalIfForeign(Intent.Release release) {
        ReleaseRisk risk = store.ask((state, keys) -> ReleaseRisk.of(
                        release, state, Optional.ofNullable(keys.all().get(release.key()))))
                .orElse(ReleaseRisk.OTHER_CLIENT);
        return risk == ReleaseRisk.OTHER_CLIENT ? Optional.of(AppProblem.of("release.foreign")) : Optional.empty();
    }

    private void release(Intent.Release wanted, Optional<Problem> whyNot) {
        RequestEntry entry = entryOf(wanted);
        start(entry, whyNot)
                .ifPresent(route -> refusalIfForeign(wanted)
                        .ifPresentOrElse(
                                problem -> end(entry.id(), new RequestStatus.Refused(problem)),
                                () -> sendRelease(route, entry, wanted, holderOf(wanted, route), this::isWritable)));
    }

    private RequestEntry entryOf(Intent.Release wanted) {
        RequestEntry entry = RequestEntry.release(
                        ++lastRequestId, Kind.RELEASE, wanted.key(), wanted.fencingToken(), "", nanoTime.getAsLong())
                .withOrigin(origin -> origin.withNode(wanted.node()));
        return store.state()
                .heldLock(wanted.key(), wanted.fencingToken())
                .map(lock -> entry.withOrigin(origin -> origin.releasing(lock)))
                .orElse(entry);
    }

    private void sendRelease(
            Route route, RequestEntry entry, Intent.Release wanted, TicketingClient usual, BooleanSupplier condition) {
        ReleaseRequest request = new ReleaseRequest(wanted.keys(), wanted.fencingToken());
        send(
                route,
                entry,
                wanted.keys(),
                usual,
                client -> client.release(request, tap(client, entry, condition)).thenApply(RequestStatuses::release));
    }

    /** Records the new outcomes, takes the handovers a step further, and closes the clients that are no longer needed. */
    void follow(List<RequestEntry> requests) {
        audit.follow(requests);
        for (RequestEntry entry : requests) {
            Optional<Attempt> queued =
                    entry.lastAttempt().filter(last -> last.queued().isPresent() && last.isOpen());
            Handover handover = queued.isPresent() || !entry.isRunning() ? handovers.remove(entry.id()) : null;
            if (handover != null && entry.isRunning()) {
                handOver(entry, queued.orElseThrow(), handover);
            }
        }
        requests.stream().filter(entry -> !entry.isRunning()).forEach(entry -> committed.remove(entry.id()));
        clients.closeFinished(requests);
    }

    private void handOver(RequestEntry acquire, Attempt queued, Handover handover) {
        Intent.Release old = new Intent.Release(acquire.key(), acquire.origin().replacedToken());
        Optional<RequestEntry> lock = store.state().heldLock(old.key(), old.fencingToken());
        // After a lost connection, the place may be that of the earlier attempt, whose reports can still arrive.
        boolean wasInterrupted = acquire.attempts().stream()
                .anyMatch(attempt -> attempt.lostNanos().isPresent()
                        || attempt.placeLostNanos().isPresent());
        if (wasInterrupted || queued.queued().orElseThrow().place() != 1) {
            cancel(acquire.id());
            return;
        }
        if (lock.isEmpty()) {
            // The lease has ended meanwhile, so the key passes to the acquire without a release.
            return;
        }
        committed.add(acquire.id());
        RequestEntry entry = entryOf(old).withOrigin(origin -> origin.replacing(lock.get()));
        start(entry, Optional.empty())
                .ifPresent(route -> sendRelease(
                        route,
                        entry,
                        old,
                        handover.client(),
                        () -> isWritable() && handover.mayRelease(acquire, queued, nanoTime.getAsLong())));
    }

    private void forceRelease(ForceReleaseRequest request, Optional<Problem> whyNot) {
        List<RequestEntry> releases = request.requests(lastRequestId + 1, nanoTime.getAsLong());
        lastRequestId += releases.size();
        ListedReleases listed = new ListedReleases(releases, () -> ++lastRequestId);
        long id = listed.entry().id();
        start(listed.entry(), whyNot).ifPresent(route -> {
            Consumer<List<ReleaseResult>> show =
                    results -> end(id, withReason(route, listed.status(results, nanoTime.getAsLong())));
            TicketingClient client = route.client();
            if (listed.isBatch()) {
                show.accept(List.of());
            }
            var _ = new ForceReleaser(
                            route.target().with(guard.safeguards()), client, () -> nodeOf(client), audit, thread)
                    .release(
                            request,
                            releases,
                            listed.isBatch()
                                    ? new ConditionalTap(checkpoint.guarding(client, this::isWritable))
                                    : tap(client, listed.entry(), this::isWritable),
                            show)
                    .thenAccept(results -> {
                        show.accept(results);
                        share(
                                route.connections(),
                                request,
                                results,
                                listed.entry().startedNanos());
                    });
        });
    }

    /** The operator may have left the server since the releases began. */
    private void share(Connections used, ForceReleaseRequest request, List<ReleaseResult> results, long startedNanos) {
        SharedReason reason = new SharedReason(used.journal(), audit.operator(), request, results, startedNanos);
        if (connections.get().filter(used::equals).isPresent()) {
            reasons.share(reason);
        } else {
            reasons.giveUp(reason);
        }
    }

    /** Looks in the audit file for the operator's earlier locks. A slow disk must not delay the connection. */
    void recallLocks(Target target) {
        blocking.execute(() -> {
            List<UnfinishedAcquire> found = audit.unfinishedAcquires();
            thread.execute(() -> {
                if (!found.isEmpty() && target().filter(target::equals).isPresent()) {
                    List<RecalledLock> locks = audit.recall(found, target, () -> ++lastRequestId, nanoTime.getAsLong());
                    store.dispatch(new Action.LocksRecalled(target, locks));
                }
            });
        });
    }

    /**
     * Adds the request to the console's list of requests, and returns the server and the client for sending it. If the
     * request may not be sent, it is marked as refused and the result is empty.
     */
    private Optional<Route> start(RequestEntry entry, Optional<Problem> whyNot) {
        return startDespiteMarks(entry, whyNot.or(() -> target().flatMap(guard::refusalReason)));
    }

    private Optional<Route> startDespiteMarks(RequestEntry entry, Optional<Problem> whyNot) {
        store.dispatch(new Action.RequestStarted(entry));
        Connections current = connections.get().orElse(null);
        TicketingClient client = current == null ? null : current.client();
        if (current == null || client == null) {
            end(entry.id(), new RequestStatus.Refused(AppProblem.of("unconnected")));
            return Optional.empty();
        }
        Optional<Problem> refusal = whyNot.or(checkpoint::refusalReason);
        refusal.ifPresent(problem -> end(entry.id(), new RequestStatus.Refused(problem)));
        return refusal.isPresent() ? Optional.empty() : Optional.of(new Route(current, client));
    }

    /**
     * Writes an acquire or a plain release to the audit trail, and sends it only if that succeeded.
     *
     * @param usual the client to use, unless the request needs one of its own
     */
    private void send(
            Route route,
            RequestEntry entry,
            KeySet keys,
            TicketingClient usual,
            Function<TicketingClient, CompletableFuture<RequestStatus>> request) {
        String node = entry.origin().node().map(HostPort::toString).orElseGet(() -> nodeOf(usual));
        ConsoleState state = store.state();
        String serverId = state.link().isLive() ? state.facts().welcome().getServerId() : "";
        Optional<Problem> unwritten =
                audit.begin(route.target(), node, List.of(new AuditTrail.Request(entry, keys, "", serverId)));
        if (unwritten.isPresent()) {
            end(entry.id(), new RequestStatus.Refused(AppProblem.of("audit.unsent", unwritten.get())));
            return;
        }
        var _ = ownClient(route.connections(), entry)
                .map(own -> clients.add(entry, own, request.apply(own)))
                .orElseGet(() -> request.apply(usual))
                .thenAccept(status -> end(entry.id(), withReason(route, aboutChosenNode(entry, status))));
    }

    /** Names the read-only mark, or the other server, as the reason why the client has given up a request that it had not sent yet. */
    private RequestStatus withReason(Route route, RequestStatus status) {
        return guard.refusalReason(route.target())
                .or(checkpoint::evidence)
                .filter(_ -> status instanceof RequestStatus.Refused(Problem why)
                        && why.code().equals("outdated"))
                .<RequestStatus>map(RequestStatus.Refused::new)
                .orElse(status);
    }

    /** Replaces the library's advice to check the host and port, which misleads when only the chosen node is down. */
    private RequestStatus aboutChosenNode(RequestEntry entry, RequestStatus status) {
        return entry.origin()
                .node()
                .filter(_ -> status instanceof RequestStatus.Refused(Problem why)
                        && why.code().equals("noconnection"))
                .<RequestStatus>map(node -> new RequestStatus.Refused(
                        AppProblem.of("node.unreached", store.state().nodeNameOf(node.toString()))))
                .orElse(status);
    }

    private Optional<TicketingClient> ownClient(Connections current, RequestEntry entry) {
        Consumer<ConnectionState> listener = connection -> {
            if (connection instanceof ConnectionState.Waiting) {
                store.dispatch(new Action.RequestCutOff(entry.id(), nanoTime.getAsLong()));
            }
        };
        return entry.origin()
                .node()
                .map(node -> current.openClientOf(node, listener))
                .or(() -> entry.isWaiting() ? Optional.of(current.openExtraClient(listener)) : Optional.empty());
    }

    private RequestTap tap(TicketingClient client, RequestEntry entry, BooleanSupplier condition) {
        return new RequestTap(store, nanoTime, client, entry.id(), checkpoint.guarding(client, condition));
    }

    private static String nodeOf(TicketingClient client) {
        return client.connection() instanceof ConnectionState.Connected connected
                ? connected.address().toString()
                : "";
    }

    private void end(long id, RequestStatus status) {
        store.dispatch(new Action.RequestEnded(id, status, nanoTime.getAsLong()));
    }

    /** Closes the clients of all requests, and waits until those that wait are withdrawn. */
    void closeClients() {
        reasons.leave();
        handovers.clear();
        committed.clear();
        clients.closeAll();
    }
}
