package io.ticketing.benchmarks.recovery;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.etcd.jetcd.Client;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;

/** Runs the load with one jetcd client, which spreads the requests over the nodes that it can reach. */
final class EtcdHolds implements HoldingLoad {
    private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
    private final Client client;

    EtcdHolds(List<String> urls, Ledger ledger) {
        // jetcd would warn of each of the thousands of requests that fail during a kill.
        ((Logger) LoggerFactory.getLogger("io.etcd")).setLevel(Level.ERROR);
        client = Client.builder()
                .endpoints(urls.toArray(String[]::new))
                .loadBalancerPolicy("round_robin")
                // The workers repeat their requests themselves, and sooner than jetcd would.
                .retryMaxAttempts(0)
                .build();
        for (int i = 0; i < WORKERS; i++) {
            workers.execute(new EtcdWorker(client, ledger, i % KEYS));
        }
    }

    @Override
    public void close() {
        workers.shutdownNow();
        workers.close();
        client.close();
    }
}
