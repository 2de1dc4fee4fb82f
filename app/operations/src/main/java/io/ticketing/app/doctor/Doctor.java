package io.ticketing.app.doctor;

import io.ticketing.protocol.HostPort;
import io.ticketing.tls.TlsSetup;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Checks all servers of a request in parallel, and then checks whether the nodes of a cluster agree with each other.
 */
public final class Doctor {
    private final DoctorRequest request;
    private final InstantSource wall;

    /**
     * Creates a doctor for one request.
     *
     * @param wall the clock against which the expiry of certificates is checked
     */
    public Doctor(DoctorRequest request, InstantSource wall) {
        this.request = request;
        this.wall = wall;
    }

    /**
     * Returns one report for each address, in order, and for a cluster one more report about all nodes together. The
     * checks change nothing on the servers.
     */
    public List<Diagnosis> examine() throws InterruptedException {
        List<ExaminedServer> nodes = examineEach();
        try {
            List<Diagnosis> findings =
                    new ArrayList<>(nodes.stream().map(ExaminedServer::findings).toList());
            if (nodes.size() > 1 && findings.stream().noneMatch(Diagnosis::isWrongAddress)) {
                findings.add(new ClusterChecks(request, nodes).compare());
            }
            return findings;
        } finally {
            nodes.forEach(ExaminedServer::close);
        }
    }

    private List<ExaminedServer> examineEach() throws InterruptedException {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<ExaminedServer>> running = IntStream.range(
                            0, request.addresses().size())
                    .mapToObj(index -> threads.submit(() -> examine(index)))
                    .toList();
            List<ExaminedServer> nodes = new ArrayList<>();
            for (Future<ExaminedServer> one : running) {
                nodes.add(one.get());
            }
            return nodes;
        } catch (ExecutionException bug) {
            throw new IllegalStateException(bug.getCause());
        }
    }

    /** Runs all checks for the server at this index. Each check depends on the ones before it. */
    private ExaminedServer examine(int index) throws InterruptedException {
        String text = request.addresses().get(index);
        DiagnosisBuilder diagnosis = new DiagnosisBuilder(text);
        Optional<HostPort> address = AddressReading.read(text, diagnosis);
        Optional<ObserverProbe> look = Optional.empty();
        if (address.isPresent() && isSpokenTo(address.get(), diagnosis)) {
            look = new ObserverChecks(request, diagnosis).look(address.get(), observer(index));
        } else {
            diagnosis.skipped("the rest", "not checked, because an earlier check failed");
        }
        return new ExaminedServer(text, diagnosis.findings(), look);
    }

    private boolean isSpokenTo(HostPort address, DiagnosisBuilder diagnosis) throws InterruptedException {
        return new ReachabilityChecks(address, request.patience(), diagnosis).isReached()
                && new TlsProbe(address, request.patience(), wall, diagnosis).isSecured(TlsSetup.of(request.tls()))
                && new ClientPortChecks(address, request, diagnosis).speak();
    }

    private Optional<String> observer(int index) {
        return request.observers().isEmpty()
                ? Optional.empty()
                : Optional.of(request.observers().get(index));
    }
}
