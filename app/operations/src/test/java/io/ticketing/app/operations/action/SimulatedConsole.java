package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.Tokens;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The real store and intent runner of a console, on a {@link SimulatedNetwork} and in its virtual time. */
final class SimulatedConsole {
    final Store store;
    final IntentRunner runner;
    private final LongSupplier owners;

    SimulatedConsole(SimulatedNetwork network, AuditTrail audit) {
        VirtualTime time = network.time;
        owners = HandOwners.source(network.random);
        store = Store.onCallingThread(time::nowNanos);
        runner = new IntentRunner(
                store,
                network,
                new NoSandbox(),
                time::nowNanos,
                audit,
                new MarkSources(false),
                new IntentRunner.Threads(new VirtualExecutor(time), Runnable::run));
        runner.run(new Intent.Connect(new Target("simulated", network.service.endpoints(), Tokens.NONE)));
    }

    List<RequestEntry> requests() {
        return store.state().requests();
    }

    void acquire(Key key, int waitSeconds, int leaseSeconds) {
        runner.run(new Intent.Acquire(key, waitSeconds, leaseSeconds, owners.getAsLong(), false));
    }

    void keep(RequestEntry lock, int leaseSeconds) {
        runner.run(new Intent.Keep(lock.id(), leaseSeconds, owners.getAsLong()));
    }

    void release(RequestEntry lock) {
        runner.run(new Intent.Release(lock.key(), lock.fencingToken()));
    }

    private static final class NoSandbox implements Sandbox {
        @Override
        public Start start(boolean withLoad) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Start startCluster(Intent.StartLocalCluster wanted) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private static final class VirtualExecutor extends AbstractExecutorService {
        private final VirtualTime time;

        VirtualExecutor(VirtualTime time) {
            this.time = time;
        }

        @Override
        public void execute(Runnable task) {
            time.execute(task);
        }

        @Override
        public void shutdown() {}

        @Override
        public List<Runnable> shutdownNow() {
            return List.of();
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return true;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }
    }
}
