package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Compares a Ticketing server with two minimal baseline servers ({@link BareResponder}): one queues the acquires of a
 * held key, and the other grants every request. Each round runs 40,000 acquires and releases against each of the three,
 * with our client or with a published Rust crate. Run it with {@code ./bench locks}.
 *
 * <p>The ratio to the baseline with queues shows what leases, tokens, limits and the lock rules cost. The ratio to the
 * baseline without queues also includes the cost of waiting: with 32 keys, about a third of the tasks are waiting at
 * any moment.
 */
final class LockBenchmark {
    private static final int WARM_UP_ROUNDS = 6;
    private static final int ROUNDS = 15;
    /** With 32 keys the tasks often wait for each other, and with 8,000 keys they hardly ever do. */
    private static final List<Integer> KEY_COUNTS = List.of(32, 8_000);

    private final HostPort ours;
    private final HostPort queueing;
    private final HostPort bare;
    private final LockLoad load;

    private LockBenchmark(ServerProcesses servers, String wire, LockLoad load) throws IOException {
        this.ours = servers.startServer(wire, "--observer", "off");
        this.queueing = servers.startResponder(wire, "queueing");
        this.bare = servers.startResponder(wire);
        this.load = load;
    }

    public static void main(String[] arguments) throws Exception {
        String client = arguments.length == 0 ? "0.3" : arguments[0];
        switch (client) {
            case "crate" -> run("0.4", "64 tasks of the crate 0.4.0", new CrateLoad("speed"), KEY_COUNTS);
            case "crate-0.3" -> run("0.3", "40,000 tasks of the crate 0.3.0", new CrateLoad("speed-0.3"), List.of(4));
            default -> run(client, "64 tasks of our client", Workload::run, KEY_COUNTS);
        }
    }

    private static void run(String wire, String client, LockLoad load, List<Integer> keyCounts) throws Exception {
        System.out.println("wire " + wire + ", " + client);
        try (ServerProcesses servers = new ServerProcesses()) {
            LockBenchmark benchmark = new LockBenchmark(servers, wire, load);
            benchmark.warmUp(keyCounts);
            for (int keyCount : keyCounts) {
                benchmark.compare(keyCount);
            }
        }
    }

    private void warmUp(List<Integer> keyCounts) throws Exception {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            for (int keyCount : keyCounts) {
                load.run(ours, keyCount, true);
                load.run(queueing, keyCount, true);
                load.run(bare, keyCount, false);
            }
        }
    }

    private void compare(int keyCount) throws Exception {
        List<LockLoad.Result> results = new ArrayList<>();
        Ratios toQueueing = new Ratios();
        Ratios toBare = new Ratios();
        for (int i = 0; i < ROUNDS; i++) {
            LockLoad.Result locked = load.run(ours, keyCount, true);
            results.add(locked);
            toQueueing.add(
                    locked.opsPerSecond(), load.run(queueing, keyCount, true).opsPerSecond());
            toBare.add(locked.opsPerSecond(), load.run(bare, keyCount, false).opsPerSecond());
        }
        results.sort(Comparator.comparingDouble(LockLoad.Result::opsPerSecond));
        System.out.printf(
                "%,d keys, median of %d rounds: ours %s; ratio to the queueing responder %s, to the bare responder %s%n",
                keyCount, ROUNDS, results.get(ROUNDS / 2), toQueueing, toBare);
    }
}
