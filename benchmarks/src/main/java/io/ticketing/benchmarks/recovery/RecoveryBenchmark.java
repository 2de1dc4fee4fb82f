package io.ticketing.benchmarks.recovery;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs {@link SingleKills}, {@link LostMajorities} and {@link ColdStarts} on one contender after another. Run it with
 * {@code ./bench recovery}. The results go to standard output, and each single measurement to standard error.
 *
 * <p>The arguments are the counts of the three phases, the seed, a directory for the logs or an empty string, and then the
 * name and the program of each contender. The exit code is 1 if a phase failed or a lock was not exclusive.
 */
final class RecoveryBenchmark {
    private static final int FIRST_CONTENDER_ARGUMENT = 5;

    private static volatile boolean isStopping;

    private RecoveryBenchmark() {}

    public static void main(String[] arguments) throws InterruptedException {
        Optional<Path> logs =
                Optional.of(arguments[4]).filter(path -> !path.isEmpty()).map(Path::of);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> isStopping = true));
        System.out.println("Figures are medians, with their range in brackets.");
        boolean isGood = true;
        for (int i = FIRST_CONTENDER_ARGUMENT; i < arguments.length; i += 2) {
            for (Phase phase : phasesIn(arguments)) {
                isGood &= run(phase, new Entrant(arguments[i], arguments[i + 1], logs));
            }
        }
        System.exit(isGood ? 0 : 1);
    }

    private static List<Phase> phasesIn(String[] arguments) {
        int kills = Integer.parseInt(arguments[0]);
        int outages = Integer.parseInt(arguments[1]);
        int coldStarts = Integer.parseInt(arguments[2]);
        long seed = Long.parseLong(arguments[3]);
        List<Phase> phases = new ArrayList<>();
        if (kills > 0) {
            phases.add(new SingleKills(kills, seed));
        }
        if (outages > 0) {
            phases.add(new LostMajorities(outages, seed));
        }
        if (coldStarts > 0) {
            phases.add(new ColdStarts(coldStarts));
        }
        return phases;
    }

    /** A failure does not end the run, so that it costs a long run only one result. */
    private static boolean run(Phase phase, Entrant entrant) throws InterruptedException {
        Section.progress("starting " + entrant.name());
        try {
            Section section = phase.run(entrant);
            section.print(entrant.name());
            return section.isSafe();
        } catch (IOException failure) {
            if (isStopping) {
                // Ctrl-C has ended the nodes. This call blocks until the workspace is cleaned up.
                System.exit(1);
            }
            System.err.println("bench: " + entrant.name() + " has no result for this part. " + failure.getMessage());
            return false;
        }
    }
}
