package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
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
import java.util.function.BiConsumer;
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
        List<ExaminedServer> nodes = examineEach();
        try {
            List<DoctorResult> findings =
                    new ArrayList<>(nodes.stream().map(ExaminedServer::result).toList());
            if (nodes.size() > 1 && findings.stream().noneMatch(DoctorResult::hasInvalidAddress)) {
                findings.add(new ClusterChecks(request, nodes, new DoctorResultBuilder(DoctorResult.CLUSTER, progress))
                        .compare());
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
        DoctorResultBuilder diagnosis = new DoctorResultBuilder(text, progress);
        Optional<HostPort> address = AddressCheck.read(text, diagnosis);
        Optional<ObserverProbe> look = Optional.empty();
        if (address.isPresent() && checkClientPort(address.get(), diagnosis)) {
            look = new ObserverChecks(request, diagnosis).run(address.get(), observer(index));
        } else {
            diagnosis.skipped("the rest", AppProblem.of("doctor.rest"));
        }
        Optional<JournalFacts> journal =
                look.isPresent() ? Optional.of(JournalFacts.read(text, look.get())) : Optional.empty();
        journal.ifPresent(facts -> JournalChecks.checkNode(facts, diagnosis));
        return new ExaminedServer(text, diagnosis.build(), look, journal);
    }

    private boolean checkClientPort(HostPort address, DoctorResultBuilder diagnosis) throws InterruptedException {
        boolean isReached = request.isTunnelled()
                ? new TunnelChecks(address, request, diagnosis).isReached()
                : new ReachabilityChecks(address, request.timeout(), diagnosis).isReached();
        return isReached
                && new TlsProbe(address, request.tunnel().clientRoute(), request.timeout(), clock, diagnosis)
                        .isSecured(TlsSetup.of(request.tls()))
                && new ClientPortChecks(address, request, diagnosis).run();
    }

    private Optional<String> observer(int index) {
        return request.observers().isEmpty()
                ? Optional.empty()
                : Optional.of(request.observers().get(index));
    }
}
