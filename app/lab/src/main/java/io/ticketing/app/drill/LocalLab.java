package io.ticketing.app.drill;

import io.ticketing.app.localcluster.TemporaryCluster;
import io.ticketing.app.state.Endpoint;
import io.ticketing.app.state.SerialExecutor;
import io.ticketing.app.state.Target;
import io.ticketing.app.state.Tokens;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;

/** The {@link Lab} as processes of this machine. Thread-safe. */
public final class LocalLab implements Lab, AutoCloseable {
    /** Of its cluster, in the top bar and in kept results. */
    static final String NAME = "Local cluster";

    private final DrillResults results;
    private final Executor clicks = new SerialExecutor("lab");
    private volatile Optional<LabCluster> running = Optional.empty();

    /** Without a cluster yet. */
    public LocalLab(DrillResults results) {
        this.results = results;
    }

    /**
     * Starts 3 or 5 nodes, unless so many run, and waits until they serve. They speak wire 0.3, whose clients need no identity.
     *
     * @throws IOException with a sentence for people; nothing runs then
     */
    public synchronized Target start(int size) throws IOException, InterruptedException {
        if (running.filter(cluster -> cluster.plan().size() == size).isEmpty()) {
            close();
            TemporaryCluster processes = TemporaryCluster.start(size, WireVersion.V0_3);
            try {
                processes.awaitWhole();
            } catch (IOException | InterruptedException failed) {
                processes.close();
                throw failed;
            }
            running = Optional.of(new LabCluster(processes, results));
        }
        return new Target(
                NAME,
                running.orElseThrow().plan().clients().stream()
                        .map(Endpoint::at)
                        .toList(),
                Tokens.NONE);
    }

    DrillResults results() {
        return results;
    }

    /** Its cluster, if that is the one with these observer ports. */
    Optional<LabCluster> at(List<HostPort> observers) {
        return running.filter(cluster -> cluster.plan().observers().equals(observers));
    }

    @Override
    public LabStatus status() {
        return running.map(LabCluster::status).orElse(LabStatus.NONE);
    }

    @Override
    public void inject(Fault fault, int slot) {
        running.ifPresent(cluster -> clicks.execute(() -> cluster.injectAndMeasure(fault, slot)));
    }

    @Override
    public void undo(Fault fault, int slot) {
        running.ifPresent(cluster -> clicks.execute(() -> cluster.undo(fault, slot)));
    }

    @Override
    public void stop() {
        clicks.execute(this::close);
    }

    /** Ends the cluster and waits for that; another one may be started. */
    @Override
    public synchronized void close() {
        running.ifPresent(LabCluster::close);
        running = Optional.empty();
    }
}
