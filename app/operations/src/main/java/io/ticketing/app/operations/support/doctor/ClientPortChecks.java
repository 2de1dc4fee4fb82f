package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.ConnectionState;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.Refusal;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.problem.Problem;
import io.ticketing.problem.ProblemSentences;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Connects to a server's client port as a client would. It checks the protocol version, whether the client token is
 * accepted, and whether and how fast the server replies.
 */
final class ClientPortChecks {
    private static final String WIRE = "wire";
    private static final String AUTHENTICATION = "authentication";
    private static final String REQUESTS = "requests";

    private final HostPort address;
    private final DoctorRequest request;
    private final DoctorResultBuilder results;

    ClientPortChecks(HostPort address, DoctorRequest request, DoctorResultBuilder results) {
        this.address = address;
        this.request = request;
        this.results = results;
    }

    /** Runs the checks and returns whether the port belongs to a Ticketing server. */
    boolean run() throws InterruptedException {
        CompletableFuture<ConnectionState> settled = new CompletableFuture<>();
        ClientOptions options = ProbeRequests.options(request, ClientOptions.to(address))
                .withoutRetry()
                .withOnConnection(state -> settle(state, settled));
        try (NettyTicketingClient client =
                NettyTicketingClient.open(options, request.tunnel().clientRoute())) {
            return checkState(settled.get(2 * request.timeout().toMillis(), TimeUnit.MILLISECONDS), client);
        } catch (ExecutionException | TimeoutException impossible) {
            return unknown(
                    AppProblem.of("doctor.wire.silent", address), Optional.of(AppProblem.of("doctor.wire.check")));
        }
    }

    private static void settle(ConnectionState state, CompletableFuture<ConnectionState> settled) {
        if (!(state instanceof ConnectionState.Connecting)) {
            settled.complete(state);
        }
    }

    private boolean unknown(Problem finding, Optional<Problem> remedy) {
        results.failed(WIRE, finding, remedy);
        return false;
    }

    private boolean checkState(ConnectionState state, NettyTicketingClient client) throws InterruptedException {
        return switch (state) {
            case ConnectionState.Connected connected -> checkConnected(connected.wire(), client);
            case ConnectionState.Rejected(var _, Refusal refusal) -> rejected(refusal);
            case ConnectionState.Waiting waiting ->
                unknown(ProblemSentences.problemOf(waiting.reason()), identifyService());
            case ConnectionState.Connecting _, ConnectionState.Closed _ ->
                throw new IllegalStateException("The connection attempt has no result: " + state);
        };
    }

    private Optional<Problem> identifyService() throws InterruptedException {
        return request.tls() instanceof ClientTls.Off
                ? new OtherServiceProbe(address, request).advice()
                : Optional.empty();
    }

    private boolean rejected(Refusal refusal) {
        return switch (refusal.reason()) {
            case AUTH_FAILED, BAD_REQUEST -> {
                results.failed(AUTHENTICATION, refusal.problem(), tokenAdvice());
                yield true;
            }
            case NO_CONNECTION,
                    TLS,
                    NOT_TICKETING,
                    OTHER_WIRE,
                    NOT_ACTIVE,
                    NO_LEADER,
                    TOO_MANY_IN_FLIGHT,
                    OWNER_IN_USE,
                    CLOSED -> unknown(refusal.problem(), Optional.empty());
        };
    }

    private Problem tokenAdvice() {
        return request.clientToken().isNone()
                ? AppProblem.of("doctor.token.missing")
                : AppProblem.of("doctor.token.wrong");
    }

    private boolean checkConnected(WireVersion wire, NettyTicketingClient client) throws InterruptedException {
        results.passed(WIRE, Problem.verbatim(wire.label()));
        if (wire == WireVersion.V0_4) {
            accepted();
        }
        if (request.readOnly()) {
            skipRequestsAsReadOnly(wire);
        } else if (wire == WireVersion.V0_4 && request.identity().isPresent()) {
            skipRequestsForClusterNode();
        } else {
            ProbeRequests.Answer answer = new ProbeRequests(client, request.timeout()).send();
            recordAnswer(answer, wire);
        }
        return true;
    }

    /** Skips the test requests. In protocol version 0.3, the client token cannot be checked without them. */
    private void skipRequestsAsReadOnly(WireVersion wire) {
        if (wire == WireVersion.V0_3) {
            results.skippedAsReadOnly(AUTHENTICATION);
        }
        results.skippedAsReadOnly(REQUESTS);
    }

    /**
     * Skips the test requests for a cluster node that uses protocol version 0.4. A follower would redirect them, and
     * this client has only that node's address.
     */
    private void skipRequestsForClusterNode() {
        if (request.addresses().size() > 1) {
            results.skipped(REQUESTS, AppProblem.of("doctor.requests.below"));
        } else {
            results.warned(REQUESTS, AppProblem.of("doctor.requests.node"), AppProblem.of("doctor.requests.list"));
        }
    }

    /** Returns the step as it would have been with the addresses of all nodes. */
    static CheckResult withAllNodes(CheckResult step) {
        return step.finding().code().equals("doctor.requests.node")
                ? new CheckResult(
                        REQUESTS, CheckStatus.SKIPPED, AppProblem.of("doctor.requests.below"), Optional.empty())
                : step;
    }

    private void accepted() {
        results.passed(
                AUTHENTICATION,
                request.clientToken().isNone()
                        ? AppProblem.of("doctor.token.none")
                        : AppProblem.of("doctor.token.accepted"));
    }

    /**
     * Records the result of the test requests. In protocol version 0.3, only the first reply shows whether the client
     * token was accepted.
     */
    private void recordAnswer(ProbeRequests.Answer answer, WireVersion wire) {
        Optional<Refusal> refusal = answer.refusal();
        if (refusal.filter(ClientPortChecks::isAboutTheToken).isPresent()) {
            rejected(refusal.get());
        } else {
            recordAccepted(answer, wire);
        }
    }

    private void recordAccepted(ProbeRequests.Answer answer, WireVersion wire) {
        if (wire == WireVersion.V0_3 && !(answer.outcome() instanceof ReleaseOutcome.Unknown)) {
            accepted();
        }
        answer.note(REQUESTS, results);
    }

    private static boolean isAboutTheToken(Refusal refusal) {
        return refusal.reason() == Refusal.Reason.AUTH_FAILED;
    }
}
