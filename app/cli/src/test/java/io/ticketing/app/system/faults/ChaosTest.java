package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.system.faults.ChaosRun.LeaderReport;
import io.ticketing.testing.OrderlyStops;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Injects one fault after another for {@code -Dticketing.chaos.minutes}: into one node, into two at once, or a power
 * cut of all. {@code -Dticketing.chaos.seed} determines the faults and their lengths. The clients' requests and replies
 * are checked against the lock guarantees every minute, and then clients and nodes stop in an orderly way.
 */
@Tag("failures")
final class ChaosTest {
    private static final int NODES = 3;
    private static final List<NodeFault> FAULTS = List.of(NodeFault.values());
    private static final Map<Integer, NodeFault> POWER_CUT_OF_ALL =
            new TreeMap<>(Map.of(0, NodeFault.POWER_CUT, 1, NodeFault.POWER_CUT, 2, NodeFault.POWER_CUT));
    private static final long MAX_FAULT_MILLIS = 8_000;
    private static final long MAX_CALM_MILLIS = 3_000;
    private static final long CHECK_EVERY_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** The time within which a healthy majority must have a leader. */
    private static final Duration LEADERLESS = Duration.ofSeconds(5);

    private final long seed = Long.getLong("ticketing.chaos.seed", 1);
    private final Random random = new Random(seed);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void noKeyIsHeldTwiceAndAHealthyMajorityHasALeader() throws Exception {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(Long.getLong("ticketing.chaos.minutes", 1));
        System.out.println("Chaos of seed " + seed + ", logs in " + directory + ".");
        try (ChaosRun chaos = ChaosRun.beginWithCuts(directory, 1)) {
            long judgedNanos = System.nanoTime();
            // Start with a power cut, so that even the shortest run has one.
            injectFaults(chaos, POWER_CUT_OF_ALL);
            while (System.nanoTime() < end) {
                injectFaults(chaos, next());
                TimeUnit.MILLISECONDS.sleep(random.nextLong(MAX_CALM_MILLIS));
                if (System.nanoTime() - judgedNanos > CHECK_EVERY_NANOS) {
                    chaos.checkHistoryAndContinue();
                    checkOrderlyStops(chaos);
                    judgedNanos = System.nanoTime();
                }
            }
            checkOrderlyStops(chaos);
            chaos.awaitGrants();
            chaos.checkHistory();
        }
    }

    private void checkOrderlyStops(ChaosRun chaos) throws Exception {
        OrderlyStops.assertClosingStrandsNoKey(chaos.bothWires());
        int first = chaos.leader() + random.nextInt(2);
        List<Integer> slots = IntStream.rangeClosed(first, first + random.nextInt(NODES))
                .mapToObj(slot -> slot % NODES)
                .toList();
        System.out.println("nodes " + slots + " stop in an orderly way, while node " + chaos.leader() + " leads");
        OrderlyStops.assertNoKeyIsStranded(chaos.bothWires(), () -> {
            slots.forEach(slot -> chaos.node(slot).stop());
            slots.forEach(chaos::awaitStopped);
            chaos.restartExitedNodes();
        });
    }

    /** Chooses the next faults, keyed by the index of the node. */
    private Map<Integer, NodeFault> next() {
        Map<Integer, NodeFault> faults = new LinkedHashMap<>();
        int kind = random.nextInt(10);
        if (kind == 0) {
            return POWER_CUT_OF_ALL;
        }
        int first = random.nextInt(NODES);
        faults.put(first, anyFault());
        if (kind < 4) {
            // Never wipe the data of a second node: data that two of three nodes have lost cannot be recovered.
            NodeFault second = anyFault();
            faults.put((first + 1) % NODES, second == NodeFault.EMPTIED ? NodeFault.KILLED : second);
        }
        return faults;
    }

    private NodeFault anyFault() {
        return FAULTS.get(random.nextInt(FAULTS.size()));
    }

    private void injectFaults(ChaosRun chaos, Map<Integer, NodeFault> faults) throws IOException, InterruptedException {
        long millis = random.nextLong(MAX_FAULT_MILLIS);
        System.out.println(faults.entrySet().stream()
                .map(fault -> "node " + fault.getKey() + " " + fault.getValue())
                .collect(Collectors.joining(", ", "", " for " + millis + " ms")));
        for (Map.Entry<Integer, NodeFault> fault : faults.entrySet()) {
            fault.getValue().prepare(chaos, fault.getKey());
        }
        var _ = chaos.leaderReports();
        long fromNanos = System.nanoTime();
        for (Map.Entry<Integer, NodeFault> fault : faults.entrySet()) {
            fault.getValue().begin(chaos, fault.getKey());
        }
        TimeUnit.MILLISECONDS.sleep(millis);
        chaos.network().heal();
        for (Map.Entry<Integer, NodeFault> fault : faults.entrySet()) {
            if (fault.getValue().endsProcess()) {
                chaos.awaitStopped(fault.getKey());
                fault.getValue().afterExit(chaos, fault.getKey());
            } else if (chaos.node(fault.getKey()).isRunning()) {
                fault.getValue().undo(chaos, fault.getKey());
            }
        }
        long undoneNanos = System.nanoTime();
        chaos.restartExitedNodes();
        long wellNanos = faults.size() == 1 ? fromNanos : Math.max(undoneNanos, chaos.lastStartNanos());
        Duration leaderless = longestWithoutLeader(wellNanos, System.nanoTime(), chaos.leaderReports());
        System.out.println("  no word of a leader for " + leaderless.toMillis() + " ms at most");
        assertThat(leaderless)
                .as("without a leader, though a majority was well")
                .isLessThan(LEADERLESS);
    }

    private static Duration longestWithoutLeader(long fromNanos, long toNanos, List<LeaderReport> words) {
        long longest = 0;
        long last = fromNanos;
        for (LeaderReport report : words) {
            longest = Math.max(longest, report.atNanos() - last);
            last = Math.max(last, report.atNanos());
        }
        return Duration.ofNanos(Math.max(longest, toNanos - last));
    }
}
