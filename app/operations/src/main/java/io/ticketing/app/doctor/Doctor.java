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

/** Looks at all that a question names, at once, and then at what they say of each other. */
public final class Doctor {
    private final DoctorRequest request;
    private final InstantSource wall;

    /** @param wall for the ends of certificates */
    public Doctor(DoctorRequest request, InstantSource wall) {
        this.request = request;
        this.wall = wall;
    }

    /** One for each address in their order, and of a cluster one for all together. Changes nothing at the servers. */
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

    /** All steps of the server at this index, in the order in which one needs the other. */
    private ExaminedServer examine(int index) throws InterruptedException {
        String text = request.addresses().get(index);
        DiagnosisBuilder diagnosis = new DiagnosisBuilder(text);
        Optional<HostPort> address = AddressReading.read(text, diagnosis);
        Optional<ObserverProbe> look = Optional.empty();
        if (address.isPresent() && isSpokenTo(address.get(), diagnosis)) {
            look = new ObserverChecks(request, diagnosis).look(address.get(), observer(index));
        } else {
            diagnosis.skipped("the rest", "needs what failed");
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
