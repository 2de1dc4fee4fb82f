package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the checks that compare all nodes of a cluster. */
final class ClusterChecks {
    private static final String LEADER = "leader";
    private static final String STATE = "state";
    private static final String REQUESTS = "requests";
    private static final long POLL_INTERVAL_MILLIS = 100;
    private static final long MAX_LAG = 1_000;

    private final DoctorRequest request;
    private final List<ExaminedServer> nodes;
    private final List<HostPort> addresses;
    private final DoctorResultBuilder results;

    /**
     * Creates the checks.
     *
     * @param nodes the examined nodes, all of which must have valid addresses
     */
    ClusterChecks(DoctorRequest request, List<ExaminedServer> nodes, DoctorResultBuilder results) {
        this.results = results;
        this.request = request;
        this.nodes = nodes;
        this.addresses = request.clients();
    }

    DoctorResult compare() throws InterruptedException {
        new NodeListCheck(welcomes(), addresses).compare(results);
        compareStates();
        if (request.readOnly()) {
            results.skippedAsReadOnly(REQUESTS);
        } else {
            sendTestRequests();
        }
        JournalChecks.compare(
                nodes.stream().flatMap(node -> node.journal().stream()).toList(), results);
        HealthChecks.compare(
                nodes.stream().flatMap(node -> node.state().stream()).toList(), results);
        return results.build();
    }

    private List<Welcome> welcomes() {
        return nodes.stream().flatMap(node -> node.welcome().stream()).toList();
    }

    private void compareStates() throws InterruptedException {
        if (welcomes().stream().anyMatch(Welcome::hasRelay)) {
            results.skipped(LEADER, AppProblem.of("doctor.leader.relay"));
            return;
        }
        ClusterAgreement agreement = agreement();
        if (agreement.nodes().size() < 2) {
            results.skipped(LEADER, AppProblem.of("doctor.leader.few"));
            return;
        }
        if (agreement.agreesOnLeader()) {
            results.passed(LEADER, agreement.describeLeader());
        } else {
            results.failed(LEADER, agreement.describeLeader(), AppProblem.of("doctor.leader.majority"));
        }
        compareReplicas(agreement);
    }

    /**
     * Queries the nodes until they agree on a leader or the timeout ends. Nodes disagree briefly during an election.
     */
    private ClusterAgreement agreement() throws InterruptedException {
        long end = System.nanoTime() + request.timeout().toNanos();
        ClusterAgreement agreement = askAll();
        while (!agreement.agreesOnLeader() && agreement.nodes().size() > 1 && System.nanoTime() < end) {
            Thread.sleep(POLL_INTERVAL_MILLIS);
            agreement = askAll();
        }
        return agreement;
    }

    private ClusterAgreement askAll() throws InterruptedException {
        List<ClusterAgreement.QueriedNode> said = new ArrayList<>();
        for (ExaminedServer node : nodes) {
            Optional<NodeFigures> figures = node.observerProbe().isPresent()
                    ? node.observerProbe().get().figures()
                    : Optional.empty();
            figures.ifPresent(newest -> said.add(new ClusterAgreement.QueriedNode(node.address(), newest)));
        }
        return new ClusterAgreement(said);
    }

    private void compareReplicas(ClusterAgreement agreement) {
        if (agreement.isDiverged()) {
            results.failed(
                    STATE,
                    AppProblem.of("doctor.state.diverged", agreement.describeIndexes()),
                    AppProblem.of("doctor.state.bug"));
        } else if (agreement.lag() > MAX_LAG) {
            results.warned(STATE, agreement.describeIndexes(), AppProblem.of("doctor.state.behind"));
        } else {
            results.passed(
                    STATE,
                    agreement.hasSharedIndex()
                            ? agreement.describeIndexes()
                            : AppProblem.of("doctor.state.uncompared", agreement.describeIndexes()));
        }
    }

    /** Sends test requests through a client that knows all addresses, as applications do. */
    private void sendTestRequests() throws InterruptedException {
        ClientOptions options = ProbeRequests.options(
                request, ClientOptions.to(addresses.getFirst()).withAddresses(addresses));
        try (NettyTicketingClient client =
                NettyTicketingClient.open(options, request.tunnel().clientRoute())) {
            new ProbeRequests(client, request.timeout()).send().note(REQUESTS, results);
        }
    }
}
