package io.ticketing.app.drills.run;

import io.ticketing.app.drills.cluster.ClusterPlan;
import io.ticketing.app.drills.cluster.TemporaryCluster;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.results.DrillResults;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.platform.SerialExecutor;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** Starts a cluster as processes on this machine, and injects faults into it on request. This class is thread-safe. */
public final class LocalLab implements Lab, AutoCloseable {
    /** The name of the cluster in stored results. The console translates it for display. */
    public static final String NAME = "Local cluster";

    private final DrillResults results;
    private final Executor commandExecutor = new SerialExecutor("lab");
    /** The clients' faults have their own thread, so that they do not queue behind the restart of a node. */
    private final Executor clientExecutor = new SerialExecutor("lab-clients");

    private volatile Optional<LabCluster> running = Optional.empty();

    /** Creates an instance without starting a cluster. */
    public LocalLab(DrillResults results) {
        this.results = results;
    }

    /**
     * Starts 3 or 5 nodes, unless such a cluster is running, and waits until they serve.
     *
     * @throws IOException with a message for the user; no node is left running
     */
    public synchronized Target start(Intent.StartLocalCluster wanted) throws IOException, InterruptedException {
        if (controls().filter(known -> known.origin().equals(wanted)).isEmpty()) {
            close();
            TemporaryCluster processes = TemporaryCluster.start(wanted.nodes(), wanted.wire(), wanted.nodeFlags());
            try {
                processes.awaitCaughtUp();
                running = Optional.of(new LabCluster(wanted, processes, results));
            } catch (IOException | InterruptedException failed) {
                processes.close();
                throw failed;
            }
        }
        ClusterPlan plan = running.orElseThrow().plan();
        return new Target(NAME, plan.clients().stream().map(Endpoint::at).toList(), Tokens.NONE)
                .withIdentity(plan.clientOptions().identity());
    }

    public DrillResults results() {
        return results;
    }

    /** Returns the running cluster if it has these observer addresses. */
    Optional<LabCluster> at(List<HostPort> observers) {
        return running.filter(cluster -> cluster.plan().observers().equals(observers));
    }

    @Override
    public LabStatus status() {
        return running.map(LabCluster::status).orElse(LabStatus.NONE);
    }

    @Override
    public void inject(PlacedFault fault) {
        running.ifPresent(cluster -> commandExecutor.execute(() -> cluster.injectAndMeasure(fault)));
    }

    @Override
    public void undo(PlacedFault fault) {
        running.ifPresent(cluster -> commandExecutor.execute(() -> cluster.undo(fault)));
    }

    @Override
    public ApplicationStatus application() {
        return running.map(cluster -> cluster.application().status()).orElse(ApplicationStatus.NONE);
    }

    @Override
    public void inject(ClientFault fault, int client) {
        running.ifPresent(
                cluster -> clientExecutor.execute(() -> cluster.application().inject(fault, client)));
    }

    @Override
    public void undoClientFault(int faultId) {
        running.ifPresent(
                cluster -> clientExecutor.execute(() -> cluster.application().undo(faultId)));
    }

    @Override
    public Optional<LabControls> controls() {
        return running.map(LabCluster::controls);
    }

    @Override
    public void stop() {
        commandExecutor.execute(this::close);
    }

    /** Stops the cluster and waits until it has stopped. Another cluster may be started afterwards. */
    @Override
    public synchronized void close() {
        running.ifPresent(LabCluster::close);
        running = Optional.empty();
    }
}
