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
    private static final long LOOK_AGAIN_MILLIS = 100;
    private static final long MUCH_LAG = 1_000;

    private final DoctorRequest request;
    private final List<ExaminedServer> nodes;
    private final List<HostPort> addresses;
    private final DiagnosisBuilder diagnosis = new DiagnosisBuilder(Diagnosis.CLUSTER);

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

    Diagnosis compare() throws InterruptedException {
        new NodeListCheck(welcomes(), addresses).compare(diagnosis);
        compareStates();
        askAsAClient();
        return diagnosis.findings();
    }

    private List<Welcome> welcomes() {
        return nodes.stream()
                .flatMap(node -> node.look().flatMap(ObserverProbe::known).stream())
                .toList();
    }

    private void compareStates() throws InterruptedException {
        Agreement agreement = agreement();
        if (agreement.nodes().size() < 2) {
            diagnosis.skipped(LEADER, "fewer than two nodes respond on their observer port");
            return;
        }
        if (agreement.isOnLeader()) {
            diagnosis.passed(LEADER, agreement.leaderWords());
        } else {
            diagnosis.failed(
                    LEADER,
                    agreement.leaderWords(),
                    "A leader needs a majority of nodes that can reach each other. Check the connections between"
                            + " the nodes' log ports.");
        }
        compareReplicas(agreement);
    }

    /**
     * Queries the nodes until they agree on a leader or the timeout ends. Nodes disagree briefly during an election.
     */
    private Agreement agreement() throws InterruptedException {
        long end = System.nanoTime() + request.patience().toNanos();
        Agreement agreement = askAll();
        while (!agreement.isOnLeader() && agreement.nodes().size() > 1 && System.nanoTime() < end) {
            Thread.sleep(LOOK_AGAIN_MILLIS);
            agreement = askAll();
        }
        return agreement;
    }

    private Agreement askAll() throws InterruptedException {
        List<Agreement.AddressedFigures> said = new ArrayList<>();
        for (ExaminedServer node : nodes) {
            Optional<NodeFigures> figures =
                    node.look().isPresent() ? node.look().get().figures() : Optional.empty();
            figures.ifPresent(newest -> said.add(new Agreement.AddressedFigures(node.address(), newest)));
        }
        return new Agreement(said);
    }

    private void compareReplicas(Agreement agreement) {
        if (agreement.isDiverged()) {
            diagnosis.failed(
                    STATE,
                    "Nodes have different states at the same log index:  " + agreement.indexWords() + ".",
                    "Stop the node that differs, keep its data directory, and report this as a bug.");
        } else if (agreement.lag() > MUCH_LAG) {
            diagnosis.warned(
                    STATE, agreement.indexWords(), "Check the disk and the network of the node that is behind.");
        } else {
            diagnosis.passed(
                    STATE,
                    agreement.indexWords()
                            + (agreement.hasSharedIndex()
                                    ? ""
                                    : "; the locks were not compared, because no two nodes are at the same index"));
        }
    }

    /** Sends test requests through a client that knows all addresses, as applications do. */
    private void askAsAClient() throws InterruptedException {
        ClientOptions options = HarmlessRequests.options(
                request, ClientOptions.to(addresses.getFirst()).withAddresses(addresses));
        try (NettyTicketingClient client = NettyTicketingClient.open(options)) {
            new HarmlessRequests(client, request.patience()).ask().note("requests", diagnosis);
        }
    }
}
