package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Compares {@code ticketing relay} with a direct connection and with HAProxy, all in front of the same server. HAProxy
 * runs with several settings, and the relay is compared with the fastest. Run it with {@code ./bench relay}.
 */
final class RelayBenchmark {
    private static final int WARM_UP_ROUNDS = 40;
    private static final int DEFAULT_ROUNDS = 15;
    private static final int KEYS = 32;
    private static final int LONE_OPERATIONS = 500;

    private final String wire;
    private final Way direct;
    private final Way relay;
    private final List<Way> haproxies = new ArrayList<>();

    /**
     * The results of one round.
     *
     * @param processorMicros the proxy's processor time for each operation
     * @param loneMicros the median round trip of a client that has one request in flight; measured only on wire 0.3
     */
    private record Round(double opsPerSecond, double processorMicros, double loneMicros) {}

    /** One way to reach the server. */
    private record Way(String name, HostPort address, Optional<Process> proxy, List<Round> rounds) {
        Way(String name, HostPort address, Optional<Process> proxy) {
            this(name, address, proxy, new ArrayList<>());
        }

        long processorNanos() {
            return proxy.map(process ->
                            process.info().totalCpuDuration().orElseThrow().toNanos())
                    .orElse(0L);
        }

        double median(ToDoubleFunction<Round> metric) {
            return Estimate.of(rounds.stream().mapToDouble(metric).toArray()).median();
        }

        Estimate throughputTo(Way other) {
            return Estimate.of(IntStream.range(0, rounds.size())
                    .mapToDouble(i ->
                            rounds.get(i).opsPerSecond() / other.rounds.get(i).opsPerSecond())
                    .toArray());
        }
    }

    private RelayBenchmark(ServerProcesses processes, String wire) throws IOException, InterruptedException {
        this.wire = wire;
        HostPort server = processes.startServer(wire, "--observer", "off");
        direct = new Way("direct", server, Optional.empty());
        relay = new Way("relay", processes.startRelay(server), Optional.of(processes.latest()));
        addHaproxy(processes, "HAProxy, a thread per core", "", "");
        addHaproxy(processes, "HAProxy, one thread", "nbthread 1", "");
        addHaproxy(
                processes,
                "HAProxy, one thread, splice",
                "nbthread 1",
                "option splice-request\n  option splice-response");
    }

    private void addHaproxy(ServerProcesses processes, String name, String global, String proxy)
            throws IOException, InterruptedException {
        HostPort address = processes.startHaproxy(direct.address(), global, proxy);
        haproxies.add(new Way(name, address, Optional.of(processes.latest())));
    }

    public static void main(String[] arguments) throws Exception {
        String wire = arguments.length == 0 ? "0.3" : arguments[0];
        int rounds = arguments.length < 2 ? DEFAULT_ROUNDS : Integer.parseInt(arguments[1]);
        try (ServerProcesses processes = new ServerProcesses()) {
            new RelayBenchmark(processes, wire).run(rounds);
        }
    }

    private void run(int rounds) throws Exception {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            var _ = measure(relay);
        }
        List<Way> ways = new ArrayList<>(List.of(direct, relay));
        ways.addAll(haproxies);
        List<Way> order = new ArrayList<>(ways);
        for (int i = 0; i < rounds; i++) {
            for (Way way : order) {
                way.rounds().add(measure(way));
            }
            Collections.rotate(order, 1);
        }
        System.out.printf("wire %s, 64 tasks of our client on %d keys, %d rounds%n", wire, KEYS, rounds);
        ways.forEach(this::print);
        Way best = Collections.max(haproxies, Comparator.comparingDouble(way -> way.median(Round::opsPerSecond)));
        Estimate ratio = relay.throughputTo(best);
        System.out.printf("relay to %s: %s; at least 0.9: %s%n%n", best.name(), ratio, ratio.verdictIfAbove(0.9));
    }

    private Round measure(Way way) throws Exception {
        long processorNanos = way.processorNanos();
        double opsPerSecond = Workload.run(way.address(), KEYS, true).opsPerSecond();
        double processorMicros = (way.processorNanos() - processorNanos) / 1e3 / Workload.OPERATIONS;
        return new Round(opsPerSecond, processorMicros, measuresLatency() ? loneMicros(way.address()) : 0);
    }

    private boolean measuresLatency() {
        return wire.equals("0.3");
    }

    private static double loneMicros(HostPort address) throws IOException {
        double[] micros = new double[LONE_OPERATIONS];
        try (BareClient client = new BareClient(address)) {
            for (int i = 0; i < micros.length; i++) {
                long startNanos = System.nanoTime();
                client.operate(1);
                // An operation consists of two round trips.
                micros[i] = (System.nanoTime() - startNanos) / 2e3;
            }
        }
        return Estimate.of(micros).median();
    }

    private void print(Way way) {
        System.out.printf(
                "%-28s %,8.0f ops/s, to direct %s, proxy's processor time %.1f us/op",
                way.name(),
                way.median(Round::opsPerSecond),
                way.throughputTo(direct),
                way.median(Round::processorMicros));
        if (measuresLatency()) {
            double micros = way.median(Round::loneMicros);
            System.out.printf(", lone round trip %.0f us (%+.0f)", micros, micros - direct.median(Round::loneMicros));
        }
        System.out.println();
    }
}
