package io.ticketing.benchmarks.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;

/** Runs each load on several services in alternating rounds. Closing it stops the services. */
final class Comparison implements AutoCloseable {
    /** On two cores, the JIT compilers of the servers and the client make the speed uneven for a long time. */
    private static final int MIN_WARM_UP_ROUNDS = 16;

    private static final int MAX_WARM_UP_ROUNDS = 24;

    static final int DEFAULT_ROUNDS = 11;
    static final LoadShape FIRST_LOAD = LoadShape.MANY_KEYS;

    private final List<Side> sides = new ArrayList<>();
    private Consumer<String> beforeRounds = _ -> {};

    Comparison() {
        // This also stops the servers after a signal, and a server whose client could not connect.
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().children().forEach(ProcessHandle::destroy)));
    }

    /** Returns the number of measured rounds that the user asked for, or exits with code 2. */
    static int roundsIn(String[] arguments, int index) {
        String rounds = arguments.length > index ? arguments[index] : String.valueOf(DEFAULT_ROUNDS);
        if (!rounds.matches("\\d{1,6}") || Integer.parseInt(rounds) < Steadiness.MIN_MEASURED_ROUNDS) {
            System.err.println("bench: ask for at least " + Steadiness.MIN_MEASURED_ROUNDS
                    + " rounds. Fewer rounds cannot show whether a side drifts.");
            System.exit(2);
        }
        return Integer.parseInt(rounds);
    }

    /** Creates a directory for data and logs. The system's temporary one is often in memory, where a sync is free. */
    static Path newDirectory() throws IOException {
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target", "data")), "run-")
                .toAbsolutePath();
        System.out.println("The data and logs of the servers are in " + directory + ".");
        return directory;
    }

    /** Sets what gets a service's name before each of its turns. */
    void beforeRounds(Consumer<String> action) {
        beforeRounds = action;
    }

    /** Starts a service, and returns its name in the results. */
    String add(Side.Starter starter) throws IOException, InterruptedException {
        sides.add(Side.of(starter));
        return sides.getLast().name();
    }

    /**
     * Returns the results in the order of {@link LoadShape}. Rounds have a fixed length, so that all services warm up
     * for the same time and a slow one does not prolong the run. The later loads find the services warm, and so need
     * fewer rounds.
     */
    List<LoadResults> run(Duration firstRoundLength, Duration laterRoundLength, int rounds)
            throws InterruptedException {
        List<LoadResults> all = new ArrayList<>(List.of(runFirstLoad(firstRoundLength, rounds)));
        for (LoadShape shape : EnumSet.complementOf(EnumSet.of(FIRST_LOAD))) {
            LoadResults results = new LoadResults(shape, rounds);
            runRounds("warm-up", Steadiness.WINDOW_ROUNDS, results, laterRoundLength);
            runRounds("measured", rounds, results, laterRoundLength);
            all.add(results);
        }
        return all;
    }

    /** Runs the load that finds the services cold, until they are warm and have been measured. */
    LoadResults runFirstLoad(Duration roundLength, int rounds) throws InterruptedException {
        LoadResults results = new LoadResults(FIRST_LOAD, rounds);
        warmUp(results, roundLength);
        runRounds("measured", rounds, results, roundLength);
        return results;
    }

    private void warmUp(LoadResults results, Duration length) throws InterruptedException {
        runRounds("warm-up", MIN_WARM_UP_ROUNDS, results, length);
        for (int done = MIN_WARM_UP_ROUNDS; done < MAX_WARM_UP_ROUNDS && !results.isWarm(); done++) {
            runRounds("warm-up", 1, results, length);
        }
        if (!results.isWarm()) {
            System.out.println("A side was still getting faster when the warm-up reached its limit.");
        }
    }

    private void runRounds(String phase, int rounds, LoadResults results, Duration length) throws InterruptedException {
        for (int i = 0; i < rounds; i++) {
            for (Side side : sides) {
                beforeRounds.accept(side.name());
                for (ThreadKind threads : ThreadKind.values()) {
                    Contender contender = new Contender(side.name(), threads);
                    Round round = side.run(results.shape(), threads, length);
                    results.add(contender, round);
                    System.out.println(results.shape().title + ", " + phase + ": " + contender + ": " + round);
                }
            }
        }
    }

    @Override
    public void close() {
        sides.forEach(Side::close);
    }
}
