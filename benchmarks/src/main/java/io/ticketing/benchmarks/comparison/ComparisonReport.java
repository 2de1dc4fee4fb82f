package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.ManualChart;
import io.ticketing.benchmarks.Spread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;

/** Prints the results of a comparison. It gives no ratio for services whose speed was not {@linkplain Steadiness steady}. */
final class ComparisonReport {
    private final List<LoadResults> loads;
    private final Consumer<String> lines;
    private boolean hasDrifted;

    ComparisonReport(List<LoadResults> loads, Consumer<String> lines) {
        this.loads = loads;
        this.lines = lines;
    }

    void printMedians() {
        for (LoadResults load : loads) {
            lines.accept("");
            lines.accept(load.shape().title + ", medians");
            load.contenders().forEach(each -> lines.accept("  " + each + ": " + load.medians(each)));
        }
    }

    /** Compares a service under each load with the peer that is fastest under that load. */
    void printRatios(String service, List<String> peers) {
        printHeading(service);
        for (LoadResults load : loads) {
            Contender peer = load.fastestOf(peers);
            printLoad(load, service, peer.toString(), _ -> peer);
        }
    }

    /** Compares two builds or modes of Ticketing with the same kind of threads on both sides, so that only the servers differ. */
    void printRatiosOfBuilds(String build, String other) {
        printHeading(build);
        loads.forEach(load -> printLoad(load, build, other, threads -> new Contender(other, threads)));
    }

    private void printHeading(String service) {
        lines.accept("");
        lines.accept(service + ": median and range of the rounds' ratios");
    }

    private void printLoad(LoadResults load, String service, String peerName, Function<ThreadKind, Contender> peer) {
        lines.accept("  " + load.shape().title + ", to " + peerName);
        for (ThreadKind threads : ThreadKind.values()) {
            lines.accept(
                    "    with " + threads + ": " + ratio(load, new Contender(service, threads), peer.apply(threads)));
        }
    }

    private String ratio(LoadResults load, Contender service, Contender peer) {
        List<String> drifts = load.drifts(service, peer);
        if (!drifts.isEmpty()) {
            hasDrifted = true;
            return "no ratio. " + String.join(" ", drifts) + " Repeat the run on a quiet machine.";
        }
        return "throughput " + summary(load.ratios(service, peer, Round::opsPerSecond)) + ", p99 "
                + summary(load.ratios(service, peer, Round::p99Millis));
    }

    private static String summary(List<Double> ratios) {
        return Spread.of(ratios).format("%.2f");
    }

    /** Compares the service's very first round with its steady throughput under the same load. */
    void printFirstRound(String service) {
        lines.accept(String.format(
                Locale.ROOT,
                "The first round of %s, to the steady throughput: %.2f",
                loads.getFirst().shape().title,
                loads.getFirst().firstRoundToSteady(new Contender(service, ThreadKind.VIRTUAL))));
    }

    void saveChart(Path svgFile, List<String> ours) throws IOException {
        ManualChart.save(ComparisonChart.of(loads, ours), svgFile);
        lines.accept("");
        lines.accept("The chart is in " + svgFile.toAbsolutePath() + ".");
    }

    /** Returns 1 if a ratio was left out, and otherwise 0. */
    int exitCode() {
        return hasDrifted ? 1 : 0;
    }
}
