package io.ticketing.benchmarks.recovery;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Kills a random node at a fixed interval, and starts it again a little later. A kill does not wait for the previous node
 * to be back, so a slow start costs the cluster its majority.
 */
record SingleKills(int count, long seed) implements Phase {
    /** {@code ./bench} uses the same number to turn minutes into kills. */
    private static final Duration INTERVAL = Duration.ofSeconds(7);

    private static final Duration DOWNTIME = Duration.ofSeconds(2);

    private record Kill(boolean wasLeader, boolean wasOtherReturning, CompletableFuture<Restart> restart) {}

    @Override
    public Section run(Entrant entrant) throws IOException, InterruptedException {
        try (Workspace workspace = new Workspace()) {
            Service service = entrant.service(Service.Purpose.KILLS, workspace);
            Cluster cluster = entrant.found(workspace, service, "kills");
            cluster.node(0).cacheOption().ifPresent(option -> Section.progress("the nodes run with " + option));
            Ledger ledger = new Ledger(System::nanoTime);
            try (HoldingLoad _ = service.startLoad(workspace, ledger)) {
                cluster.awaitRecovered(ledger);
                List<Kill> kills = killAll(cluster, ledger);
                cluster.awaitRecovered(ledger);
                return report(kills, ledger.tally());
            }
        }
    }

    private List<Kill> killAll(Cluster cluster, Ledger ledger) throws IOException, InterruptedException {
        Random random = new Random(seed);
        List<Kill> kills = new ArrayList<>();
        long startNanos = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            long dueNanos = startNanos + i * INTERVAL.toNanos();
            sleepUntil(dueNanos);
            kills.add(kill(cluster, random.nextInt(Service.SIZE), dueNanos));
            var _ = kills.getLast()
                    .restart()
                    .thenAccept(restart -> Section.progress(describe(restart, ledger.tally())));
        }
        sleepUntil(startNanos + (count + 1) * INTERVAL.toNanos());
        return kills;
    }

    private static Kill kill(Cluster cluster, int slot, long dueNanos) throws IOException, InterruptedException {
        cluster.checkAlive();
        boolean wasLeader = cluster.node(slot).status().leads();
        boolean wasOtherReturning = cluster.isOtherReturning(slot);
        cluster.kill(slot);
        Section.progress("killed node " + slot + (wasLeader ? ", the leader" : ""));
        sleepUntil(dueNanos + DOWNTIME.toNanos());
        return new Kill(wasLeader, wasOtherReturning, cluster.start(slot).restart());
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos - System.nanoTime());
    }

    private static String describe(Restart restart, Tally tally) {
        return String.format(
                Locale.ROOT,
                "  Raft port %.2f s, follows %.2f s, caught up %.2f s%s; %d time-outs so far",
                restart.portSeconds(),
                restart.followsSeconds(),
                restart.caughtUpSeconds(),
                restart.isCutShort() ? " or later, as it was killed again" : "",
                tally.timeOuts());
    }

    private Section report(List<Kill> kills, Tally tally) {
        List<Restart> restarts =
                kills.stream().map(kill -> kill.restart().join()).toList();
        List<String> lines = new ArrayList<>(List.of(
                "from the start until the Raft port accepts:  " + Section.seconds(restarts, Restart::portSeconds),
                "until the node votes and follows the leader: " + Section.seconds(restarts, Restart::followsSeconds),
                "until it has caught up:                      " + Section.seconds(restarts, Restart::caughtUpSeconds),
                "kills of the leader: " + kills.stream().filter(Kill::wasLeader).count()
                        + "; kills before another node had caught up: "
                        + kills.stream().filter(Kill::wasOtherReturning).count()));
        long cutShort = restarts.stream().filter(Restart::isCutShort).count();
        if (cutShort > 0) {
            lines.add("starts that the next kill cut short, and whose times are therefore too low: " + cutShort);
        }
        lines.addAll(tally.lines());
        return new Section(count + " kills of one node under load, seed " + seed, lines, tally.isSafe());
    }
}
