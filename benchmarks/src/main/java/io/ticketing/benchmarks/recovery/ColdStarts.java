package io.ticketing.benchmarks.recovery;

import io.ticketing.benchmarks.ChildJvm;
import io.ticketing.benchmarks.Spread;
import io.ticketing.benchmarks.comparison.ColdClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Compares the first round of several new clusters with the steady throughput, with the load and the rounds of
 * {@code ./bench cluster}. Reaching the steady throughput takes two minutes, so only the last cluster goes on to it.
 */
record ColdStarts(int count) implements Phase {
    @Override
    public Section run(Entrant entrant) throws IOException, InterruptedException {
        List<String> output = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            output.addAll(runClient(entrant, i < count ? ColdClient.FIRST : ColdClient.STEADY));
        }
        return report(output);
    }

    private static List<String> runClient(Entrant entrant, String extent) throws IOException, InterruptedException {
        try (Workspace workspace = new Workspace()) {
            Service service = entrant.service(Service.Purpose.THROUGHPUT, workspace);
            Cluster cluster = entrant.found(workspace, service, "cold");
            Section.progress(
                    "a new cluster runs " + (extent.equals(ColdClient.FIRST) ? "one round" : "until it is steady"));
            ProcessBuilder program =
                    ChildJvm.of(ManagementFactory.getRuntimeMXBean().getInputArguments(), ColdClient.class, extent);
            program.command().addAll(service.coldClientArguments());
            Process client = workspace.start(program.redirectError(ProcessBuilder.Redirect.INHERIT));
            List<String> output = client.inputReader().readAllLines();
            cluster.checkAlive();
            if (client.waitFor() != 0) {
                throw new IOException("The client exited with code " + client.exitValue() + ".");
            }
            Section.progress(String.format(
                    Locale.ROOT,
                    "  first round: %,.0f operations a second",
                    figures(output, ColdClient.FIRST).getFirst()));
            return output;
        }
    }

    /** Summarizes the lines that the clients printed. */
    static Section report(List<String> output) {
        List<Double> firsts = figures(output, ColdClient.FIRST);
        double steady = figures(output, ColdClient.STEADY).getFirst();
        List<Double> ratios = firsts.stream().map(first -> first / steady).toList();
        List<String> lines = new ArrayList<>(List.of(
                "first round: " + Spread.of(firsts).format("%,.0f") + " operations a second",
                String.format(Locale.ROOT, "steady: %,.0f operations a second", steady),
                "first round to steady throughput: " + Spread.of(ratios).format("%.3f")));
        output.stream().filter(line -> line.contains("still getting faster")).forEach(lines::add);
        return new Section(firsts.size() + " cold clusters, 64 virtual threads on 32 keys", lines, true);
    }

    private static List<Double> figures(List<String> output, String word) {
        return output.stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> Double.valueOf(line.substring(word.length())))
                .toList();
    }
}
