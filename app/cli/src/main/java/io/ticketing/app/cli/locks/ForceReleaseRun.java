package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.connection.FirstConnection;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.StandardStreams;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Asks for confirmation and sends the releases of {@code force-release}, for one lock or many. */
final class ForceReleaseRun {
    private static final long POLL_MILLIS = 50;

    private final ServerOption server;
    private final ObservedTable observed;
    private final String reason;
    private final Printer errors;
    private Optional<String> answer = Optional.empty();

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
            return audit.forceRelease(markedTarget(), client, order(locks));
        }
    }
}
