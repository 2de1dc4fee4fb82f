package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.ProcessMemory;
import io.ticketing.benchmarks.ServerProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures what its built-in monitor costs a server, when it is idle and at full load. The arguments are Ticketing's launcher
 * and, optionally, the number of measured rounds. Run it with {@code ./bench single monitor}.
 */
final class MonitorComparison {
    /** This covers the server's warm-up and the monitor's start. */
    private static final Duration SETTLE = Duration.ofSeconds(25);

    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final Duration ROUND_LENGTH = Duration.ofMillis(500);

    private MonitorComparison() {}

    public static void main(String[] arguments) throws Exception {
        System.exit(compare(arguments[0], Comparison.roundsIn(arguments, 1)));
    }

    private static int compare(String launcher, int rounds) throws IOException, InterruptedException {
        try (Comparison comparison = new Comparison()) {
            String with = comparison.add(() -> TicketingLocks.plain(launcher));
            ProcessHandle server =
                    ProcessHandle.current().children().findFirst().orElseThrow();
            String without = comparison.add(() -> TicketingLocks.withoutMonitor(launcher));
            ProcessHandle other = ProcessHandle.current()
                    .children()
                    .filter(child -> !child.equals(server))
                    .findFirst()
                    .orElseThrow();
            Thread.sleep(SETTLE);
            ProcessHandle monitor = server.children()
                    .findFirst()
                    .orElseThrow(() -> new IOException(
                            "The server runs no monitor; see " + ServerProcesses.LOG.getAbsolutePath()));
            String idle = measureIdle(server, monitor, other);
            // The monitor would otherwise catch up during the other server's rounds, and slow those down.
            comparison.beforeRounds(name -> signal(name.equals(with) ? "CONT" : "STOP", monitor));
            ComparisonReport report =
                    new ComparisonReport(List.of(comparison.runFirstLoad(ROUND_LENGTH, rounds)), System.out::println);
            report.printMedians();
            report.printRatiosOfBuilds(with, without);
            System.out.println(idle);
            if (!monitor.isAlive()) {
                throw new IOException("The monitor has ended under load; see " + ServerProcesses.LOG.getAbsolutePath());
            }
            return report.exitCode();
        }
    }

    private static String measureIdle(ProcessHandle server, ProcessHandle monitor, ProcessHandle other)
            throws IOException, InterruptedException {
        List<ProcessHandle> all = List.of(server, monitor, other);
        List<String> names = List.of("the server", "its monitor", "a server without one");
        List<Long> before = new ArrayList<>();
        for (ProcessHandle process : all) {
            before.add(processorNanos(process));
        }
        Thread.sleep(IDLE);
        StringBuilder lines = new StringBuilder("\nidle: share of a core, and resident memory");
        for (int i = 0; i < all.size(); i++) {
            lines.append(String.format(
                    Locale.ROOT,
                    "%n  %-22s %4.1f %% %9s",
                    names.get(i),
                    100.0 * (processorNanos(all.get(i)) - before.get(i)) / IDLE.toNanos(),
                    ProcessMemory.of(all.get(i).pid(), "VmRSS")));
        }
        return lines.toString();
    }

    /** Counts Java's compilers too, which go on for many minutes in an idle process. */
    private static long processorNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private static void signal(String name, ProcessHandle process) {
        try {
            var _ = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                    .start()
                    .onExit()
                    .join();
        } catch (IOException noKill) {
            throw new UncheckedIOException(noKill);
        }
    }
}
