package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.cli.base.connection.ObservedJournal;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.drills.demo.DemoMonitor;
import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.drills.demo.sandbox.SimulatedClient;
import io.ticketing.app.drills.demo.sandbox.SimulatedClients;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.analysis.findings.stored.StoredDiagnosis;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.observer.proto.JournalEntry;
import java.io.IOException;
import java.time.Duration;

/** An embedded server on which a holder has hung for some minutes, and whose monitor has reported that. */
record HungServer(EmbeddedSandbox sandbox, DemoMonitor monitor, Target target) implements AutoCloseable {
    private static final Duration PAST = Duration.ofMinutes(5);
    private static final Duration HANG = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int WORKERS = 4;
    private static final int HOUR_SECONDS = 3_600;

    static HungServer start() throws IOException, InterruptedException {
        EmbeddedSandbox sandbox = new EmbeddedSandbox(_ -> () -> {});
        Target target = switch (sandbox.startSimulated(PAST, HungServer::connectWorkers)) {
            case Sandbox.Start.Failed failed ->
                throw new IOException(failed.problem().toString());
            case Sandbox.Start.Running running -> running.target();
        };
        HungServer server = new HungServer(sandbox, new DemoMonitor(target), target);
        try {
            server.awaitIncident();
            return server;
        } catch (IOException | InterruptedException failed) {
            server.close();
            throw failed;
        }
    }

    private static void connectWorkers(SimulatedClients clients) {
        for (int number = 1; number <= WORKERS; number++) {
            work(clients, clients.connect("10.0.8." + number), number == 1);
        }
    }

    private static void work(SimulatedClients clients, SimulatedClient worker, boolean willHang) {
        boolean hangs = willHang && clients.seconds() >= -HANG.toSeconds();
        worker.work(
                "payment:settle",
                10,
                HOUR_SECONDS,
                hangs ? HOUR_SECONDS : 0.02,
                () -> clients.after(0.5, () -> work(clients, worker, willHang)));
    }

    private void awaitIncident() throws IOException, InterruptedException {
        try (ObservedJournal observed = new ObservedJournal(target, ObservedTable.overTcp(target))) {
            if (!observed.await(
                    TIMEOUT,
                    journal -> StoredDiagnosis.ofJudge(journal).isPresent()
                            && !journal.of(JournalEntry.KindCase.INCIDENT).isEmpty())) {
                throw new IOException("The monitor of the training run has not reported the hang.");
            }
        }
    }

    @Override
    public void close() {
        monitor.close();
        sandbox.close();
    }
}
