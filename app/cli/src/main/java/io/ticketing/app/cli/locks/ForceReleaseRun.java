package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.connection.FirstConnection;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.release.SharedReason;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Asks for confirmation and sends the releases of {@code force-release}, for one lock or many. */
final class ForceReleaseRun {
    private static final long POLL_MILLIS = 50;
    private static final long SHARING_POLL_MILLIS = 5;

    /** The nodes get this long to connect and tell their clocks, before the entries are dated. */
    private static final long NODES_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ServerOption server;
    private final ObservedTable observed;
    private final String reason;
    private final Printer errors;
    private Optional<JournalLink> journal = Optional.empty();
    private Optional<String> answer = Optional.empty();
    private Optional<SharedReason> shared = Optional.empty();

    ForceReleaseRun(ServerOption server, ObservedTable observed, String reason, Printer errors) {
        this.server = server;
        this.observed = observed;
        this.reason = reason;
        this.errors = errors;
    }

    /**
     * Asks the user to confirm. For a production server the user must type the key or the number of locks, because
     * "yes" is typed out of habit.
     */
    boolean isConfirmed(String question, List<SeenLock> locks) throws InterruptedException {
        boolean production = markedTarget().safeguards().production();
        errors.line(question + " A holder is not notified and may still be working. Type "
                + (production ? ForceReleaseRequest.confirmationOf(locks) : "yes") + " to release:");
        CompletableFuture<String> typed =
                CompletableFuture.supplyAsync(StandardStreams::readLine, Thread::startVirtualThread);
        // Keep following the cluster, because the leader may change before the user answers.
        while (!typed.isDone()) {
            var _ = observed.next(POLL_MILLIS);
        }
        answer = Optional.of(typed.join());
        return production ? order(locks).isConfirmed() : typed.join().equals("yes");
    }

    /**
     * Builds the request. A script that runs with {@code --yes} has named every fencing token, which counts as its
     * confirmation.
     */
    private ForceReleaseRequest order(List<SeenLock> locks) {
        return new ForceReleaseRequest(
                locks, reason, answer.orElseGet(() -> ForceReleaseRequest.confirmationOf(locks)));
    }

    private Target markedTarget() {
        return server.markedTarget(observed.knownClientAddresses());
    }

    /** Releases the locks and returns one result for each, in the same order. */
    List<ReleaseResult> send(CommandAudit audit, ClientOptions options, List<SeenLock> locks) {
        FirstConnection connection = new FirstConnection();
        try (NettyTicketingClient client =
                server.openClient(options.withAddresses(observed.clientAddresses()), connection)) {
            connection.settled().join();
            long startedNanos = System.nanoTime();
            List<ReleaseResult> results = audit.forceRelease(markedTarget(), client, order(locks));
            JournalLink link = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, options.clientToken()::bytes);
            observed.readJournal(link);
            journal = Optional.of(link);
            shared = Optional.of(new SharedReason(link, audit.operator(), order(locks), results, startedNanos));
            return results;
        }
    }

    /** Tells the journal who has released the locks and why, or warns. Call it once the results have been printed. */
    void shareReason() throws InterruptedException {
        SharedReason sharing = shared.orElseThrow();
        if (!sharing.doubtful().isEmpty()) {
            observed.catchUp();
        }
        // The command cannot wait for the outcome, and an explanation is shown only with a release that the server saw.
        sharing.assumeReleased(
                sharing.doubtful().stream().filter(lock -> !isStillHeld(lock)).collect(Collectors.toSet()));
        await(sharing);
        sharing.warning().ifPresent(this::warn);
    }

    private boolean isStillHeld(SeenLock lock) {
        return observed.state().link().isLive()
                && lock.holderIn(observed.lastKnown(lock.key())).isPresent();
    }

    private void await(SharedReason sharing) throws InterruptedException {
        long beganNanos = System.nanoTime();
        while (!sharing.isSettled(observed.nodes(), System.nanoTime())) {
            if (haveNodesAnswered() || System.nanoTime() - beganNanos > NODES_NANOS) {
                sharing.advance(System.nanoTime());
            }
            var _ = observed.next(SHARING_POLL_MILLIS);
        }
    }

    private boolean haveNodesAnswered() {
        return observed.nodes().all().stream().noneMatch(NodeState::isBeingReached)
                && journal.orElseThrow().journal().isReadFrom(observed.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT);
    }

    private void warn(Problem problem) {
        errors.line("ticketing: warning: " + problem);
    }
}
