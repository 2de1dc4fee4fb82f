package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.discovery.NodeList;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.TlsSetup;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Runs the checks of {@code ticketing doctor}. It checks all given servers in parallel, and then checks whether the
 * nodes of a cluster agree with each other.
 */
public final class Doctor {
    private final DoctorRequest request;
    private final InstantSource clock;
    private final BiConsumer<String, CheckResult> progress;

    /**
     * Creates a doctor for one request.
     *
     * @param clock the clock against which the expiry of certificates is checked
     */
    public Doctor(DoctorRequest request, InstantSource clock) {
        this(request, clock, (_, _) -> {});
    }

    /**
     * Creates a doctor that reports each check as soon as it has finished.
     *
     * @param progress receives the {@linkplain DoctorResult#subject subject} and the result; several threads may call it at once
     */
    public Doctor(DoctorRequest request, InstantSource clock, BiConsumer<String, CheckResult> progress) {
        this.progress = progress;
        this.request = request;
        this.clock = clock;
    }

    /**
     * Returns one report for each address, in order, and for a cluster one more report about all nodes together. The
     * checks take no lock and change nothing on the servers.
     */
    public List<DoctorResult> examine() throws InterruptedException {
        return report(request, examineGiven());
    }

    /**
     * Does the same as {@link #examine}, but takes from a cluster what the request lacks: the other nodes if it names
     * only one, and their observer ports. The failure of a node that it does not name is only a warning.
     *
     * @param areClientsLearned whether the user gave only observer addresses, and so no list of nodes to be checked
     * @param isReadOnly tells whether any of these client addresses is marked as read-only
     */
    public List<DoctorResult> examineWithOtherNodes(boolean areClientsLearned, Predicate<List<HostPort>> isReadOnly)
            throws InterruptedException {
        List<ExaminedServer> given = examineGiven();
        Optional<List<Endpoint>> listed = listedNodes(given);
        if (listed.isEmpty()) {
            return report(request, given);
        }
        List<Endpoint> all = listed.get();
        List<HostPort> clients = all.stream().map(Endpoint::client).toList();
        List<HostPort> named = request.clients();
        List<HostPort> wanted = areClientsLearned || named.size() == 1 ? clients : named;
        DoctorRequest whole = request.forNodes(wanted, isReadOnly.test(wanted));
        List<ExaminedServer> nodes = inParallel(wanted.stream()
                .<Callable<ExaminedServer>>map(client -> () -> {
                    int index = named.indexOf(client);
                    int slot = clients.indexOf(client);
                    Optional<String> observer =
                            Optional.of(all.get(slot).observer().toString());
                    if (index < 0) {
                        return examine(whole, client.toString(), observer, CheckStatus.WARNED);
                    }
                    return isObservedAt(index, given.get(index), all.get(slot), slot)
                            ? given.get(index).asOneOfAll()
                            : examine(whole, request.addresses().get(index), observer, CheckStatus.FAILED);
                })
                .toList());
        given.stream()
                .filter(first ->
                        nodes.stream().noneMatch(node -> node.observerProbe().equals(first.observerProbe())))
                .forEach(ExaminedServer::close);
        return report(whole, nodes);
    }

    /** Returns whether the first examination has used the observer port that belongs to this node. */
    private boolean isObservedAt(int index, ExaminedServer examined, Endpoint node, int slot) {
        return examined.welcome()
                .map(welcome -> welcome.getSlot() == slot)
                .orElseGet(() -> observer(index).isPresent() || node.hasDefaultObserverPort());
    }

    private Optional<List<Endpoint>> listedNodes(List<ExaminedServer> given) {
        List<Endpoint> endpoints = new ArrayList<>();
        Map<HostPort, Welcome> welcomes = new HashMap<>();
        try {
            for (HostPort client : request.clients()) {
                int index = endpoints.size();
                HostPort observer = AddressText.observer(
                        observer(index).orElse(client.observerByConvention().toString()), client);
                endpoints.add(new Endpoint(client, observer));
                given.get(index).welcome().ifPresent(welcome -> welcomes.put(observer, welcome));
            }
        } catch (IllegalArgumentException alreadyReported) {
            return Optional.empty();
        }
        return NodeList.of(
                new Target("", endpoints, Tokens.NONE).with(request.tunnel().tunnel()), welcomes);
    }

    private List<DoctorResult> report(DoctorRequest asked, List<ExaminedServer> nodes) throws InterruptedException {
        try {
            List<DoctorResult> findings =
                    new ArrayList<>(nodes.stream().map(ExaminedServer::result).toList());
            if (nodes.size() > 1 && findings.stream().noneMatch(DoctorResult::hasInvalidAddress)) {
                findings.add(new ClusterChecks(asked, nodes, new DoctorResultBuilder(DoctorResult.CLUSTER, progress))
                        .compare());
            }
            return findings;
        } finally {
            nodes.forEach(ExaminedServer::close);
        }
    }

    private List<ExaminedServer> examineGiven() throws InterruptedException {
        return inParallel(IntStream.range(0, request.addresses().size())
                .<Callable<ExaminedServer>>mapToObj(index ->
                        () -> examine(request, request.addresses().get(index), observer(index), CheckStatus.FAILED))
                .toList());
    }

    private static List<ExaminedServer> inParallel(List<Callable<ExaminedServer>> examinations)
            throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ExaminedServer>> running =
                    examinations.stream().map(threads::submit).toList();
            List<ExaminedServer> nodes = new ArrayList<>();
            for (Future<ExaminedServer> one : running) {
                nodes.add(one.get());
            }
            return nodes;
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug.getCause());
        }
    }

    /** Runs all checks for one server. Each check depends on the ones before it. */
    private ExaminedServer examine(DoctorRequest asked, String text, Optional<String> observer, CheckStatus ofFailure)
            throws InterruptedException {
        DoctorResultBuilder diagnosis = new DoctorResultBuilder(text, progress, ofFailure);
        Optional<HostPort> address = AddressCheck.read(text, diagnosis);
        Optional<ObserverProbe> look = Optional.empty();
        if (address.isPresent() && checkClientPort(asked, address.get(), diagnosis)) {
            look = new ObserverChecks(asked, diagnosis).run(address.get(), observer);
        } else {
            diagnosis.skipped("the rest", AppProblem.of("doctor.rest"));
        }
        Optional<JournalFacts> journal =
                look.isPresent() ? Optional.of(JournalFacts.read(text, look.get())) : Optional.empty();
        journal.ifPresent(facts -> JournalChecks.checkNode(facts, diagnosis));
        Optional<NodeState> state = look.isPresent() ? look.get().node(address.orElseThrow()) : Optional.empty();
        state.ifPresent(node -> HealthChecks.checkNode(node, diagnosis));
        return new ExaminedServer(text, diagnosis.build(), look, journal, state);
    }

    private boolean checkClientPort(DoctorRequest asked, HostPort address, DoctorResultBuilder diagnosis)
            throws InterruptedException {
        boolean isReached = request.isTunnelled()
                ? new TunnelChecks(address, request, diagnosis).isReached()
                : new ReachabilityChecks(address, request.timeout(), diagnosis).isReached();
        return isReached
                && new TlsProbe(address, request.tunnel().clientRoute(), request.timeout(), clock, diagnosis)
                        .isSecured(TlsSetup.of(request.tls()))
                && new ClientPortChecks(address, asked, diagnosis).run();
    }

    private Optional<String> observer(int index) {
        return index >= request.observers().size()
                ? Optional.empty()
                : Optional.of(request.observers().get(index));
    }
}
