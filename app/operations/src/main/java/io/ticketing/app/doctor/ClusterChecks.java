package io.ticketing.app.doctor;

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
    private static final long POLL_INTERVAL_MILLIS = 100;
    private static final long MAX_LAG = 1_000;

    private final DoctorRequest request;
    private final List<ExaminedServer> nodes;
    private final List<HostPort> addresses;
    private final DoctorResultBuilder results = new DoctorResultBuilder(DoctorResult.CLUSTER);

    /**
     * Creates the checks.
     *
     * @param nodes the examined nodes, all of which must have valid addresses
     */
    ClusterChecks(DoctorRequest request, List<ExaminedServer> nodes) {
        this.request = request;
        this.nodes = nodes;
        this.addresses = request.clients();
    }

    DoctorResult compare() throws InterruptedException {
        new NodeListCheck(welcomes(), addresses).compare(results);
        compareStates();
        sendTestRequests();
        return results.build();
    }

    private List<Welcome> welcomes() {
        return nodes.stream()
                .flatMap(node -> node.observerProbe().flatMap(ObserverProbe::receivedWelcome).stream())
                .toList();
    }

    private void compareStates() throws InterruptedException {
        ClusterAgreement agreement = agreement();
        if (agreement.nodes().size() < 2) {
            results.skipped(LEADER, "fewer than two nodes respond on their observer port");
            return;
        }
        if (agreement.agreesOnLeader()) {
            results.passed(LEADER, agreement.describeLeader());
        } else {
            results.failed(
                    LEADER,
                    agreement.describeLeader(),
                    "A leader needs a majority of nodes that can reach each other. Check the connections between"
                            + " the nodes' log ports.");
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
                    "Nodes have different states at the same log index: " + agreement.describeIndexes() + ".",
                    "Stop the node that differs, keep its data directory, and report this as a bug.");
        } else if (agreement.lag() > MAX_LAG) {
            results.warned(
                    STATE, agreement.describeIndexes(), "Check the disk and the network of the node that is behind.");
        } else {
            results.passed(
                    STATE,
                    agreement.describeIndexes()
                            + (agreement.hasSharedIndex()
                                    ? ""
                                    : "; the locks were not compared, because no two nodes are at the same index"));
        }
    }

    /** Sends test requests through a client that knows all addresses, as applications do. */
    private void sendTestRequests() throws InterruptedException {
        ClientOptions options = ProbeRequests.options(
                request, ClientOptions.to(addresses.getFirst()).withAddresses(addresses));
        try (NettyTicketingClient client = NettyTicketingClient.open(options)) {
            new ProbeRequests(client, request.timeout()).send().note("requests", results);
        }
    }
}
