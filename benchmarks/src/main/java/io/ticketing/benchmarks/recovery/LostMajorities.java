package io.ticketing.benchmarks.recovery;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Kills two nodes under load, starts one of them again, and measures how soon the load gets a grant. The majority counts
 * as returned when that node's Raft port accepts connections. The {@linkplain OutageKind kinds of outage} take turns.
 */
record LostMajorities(int count, long seed) implements Phase {
    /**
     * The time before each outage. The crate reconnects to a restarted node within 3.2 s, and resets its back-off after
     * one more second, so no outage inherits the back-off of the one before.
     */
    private static final Duration CALM = Duration.ofSeconds(5);

    /** The times count from the start of the returning node's launcher. */
    private record Outage(OutageKind kind, Restart restart, double grantSeconds) {
        double majorityToGrantSeconds() {
            return grantSeconds - restart.portSeconds();
        }

        /** Unlike the first grant, this does not depend on when the client reconnects. */
        double majorityToLeaderSeconds() {
            return restart.followsSeconds() - restart.portSeconds();
        }
    }

    @Override
    public Section run(Entrant entrant) throws IOException, InterruptedException {
        try (Workspace workspace = new Workspace()) {
            Service service = entrant.service(Service.Purpose.KILLS, workspace);
            Cluster cluster = entrant.found(workspace, service, "outages");
            Ledger ledger = new Ledger(System::nanoTime);
            try (HoldingLoad _ = service.startLoad(workspace, ledger)) {
                cluster.awaitRecovered(ledger);
                Random random = new Random(seed);
                List<Outage> outages = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    OutageKind kind = OutageKind.ALL.get(i % OutageKind.ALL.size());
                    outages.add(cause(kind, random.nextBoolean() ? 1 : -1, cluster, ledger));
                }
                return report(outages, ledger.tally());
            }
        }
    }

    private static Outage cause(OutageKind kind, int direction, Cluster cluster, Ledger ledger)
            throws IOException, InterruptedException {
        Thread.sleep(CALM);
        int leader = cluster.leader().orElseThrow(() -> new IOException("The cluster lost its leader without a kill."));
        int returning = kind.returning(leader, direction);
        int absent = kind.absent(leader, direction);
        cluster.kill(returning, absent);
        Section.progress("killed nodes " + returning + " and " + absent + ": " + kind);
        Thread.sleep(kind.downtime());

        CompletableFuture<Long> grantNanos = ledger.nextGrantNanos();
        NodeProcess node = cluster.start(returning);
        cluster.await(
                "two nodes grant a lock",
                () -> grantNanos.isDone() && node.restart().isDone());
        Outage outage = new Outage(kind, node.restart().join(), node.secondsAt(grantNanos.join()));
        Section.progress(String.format(
                Locale.ROOT,
                "  from the start: Raft port %.2f s, follows or leads %.2f s, first grant %.2f s",
                outage.restart().portSeconds(),
                outage.restart().followsSeconds(),
                outage.grantSeconds()));

        var _ = cluster.start(absent);
        cluster.awaitRecovered(ledger);
        return outage;
    }

    private Section report(List<Outage> outages, Tally tally) {
        List<String> lines = new ArrayList<>();
        lines.add(row("", "majority to first grant", "start to first grant", "majority to a leader"));
        lines.add(row("all", outages));
        for (OutageKind kind : OutageKind.ALL.subList(0, Math.min(count, OutageKind.ALL.size()))) {
            lines.add(row(
                    kind.toString(),
                    outages.stream()
                            .filter(outage -> outage.kind().equals(kind))
                            .toList()));
        }
        lines.addAll(tally.lines());
        return new Section(count + " returns of a majority under load, seed " + seed, lines, tally.isSafe());
    }

    private static String row(String title, List<Outage> outages) {
        return row(
                title,
                Section.seconds(outages, Outage::majorityToGrantSeconds),
                Section.seconds(outages, Outage::grantSeconds),
                Section.seconds(outages, Outage::majorityToLeaderSeconds));
    }

    private static String row(String title, String first, String second, String third) {
        return "%-62s%-26s%-26s%s".formatted(title, first, second, third);
    }
}
