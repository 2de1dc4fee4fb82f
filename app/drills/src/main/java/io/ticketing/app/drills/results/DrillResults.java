package io.ticketing.app.drills.results;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * Stores the results of the latest 200 failover drills. Each result has its own file, so that several consoles and
 * commands can share the directory. This class is thread-safe.
 */
public final class DrillResults {
    static final int MAX_RESULTS = 200;

    private static final int MAX_BYTES = 4 << 20;

    private Optional<Path> folder = Optional.empty();
    private Set<Path> known = new HashSet<>();
    private volatile List<DrillRecord> all = List.of();
    private volatile Optional<Problem> problem = Optional.empty();

    /** Creates an empty store, which keeps results only in memory until {@link #keepBeside} is called. */
    public DrillResults() {}

    /** Returns the results, newest first, without blocking. It returns the same list object until a result is added. */
    public List<DrillRecord> all() {
        return all;
    }

    /** Returns the last read or write error, without blocking. */
    public Optional<Problem> problem() {
        return problem;
    }

    /**
     * Loads the results from the directory {@code drills} next to this settings file, and saves new results there.
     * Neither the file nor the directory has to exist yet.
     */
    public synchronized void keepBeside(Path settings) {
        folder = Optional.of(settings.resolveSibling("drills"));
        refresh();
    }

    /** Loads the results that other processes have added. It blocks on disk I/O. */
    public synchronized void refresh() {
        folder.ifPresent(place -> {
            try {
                List<Path> files =
                        newestFirst(place).stream().limit(MAX_RESULTS).toList();
                files.reversed().stream()
                        .filter(file -> !known.contains(file))
                        .flatMap(this::read)
                        .forEach(this::addToList);
                known = new HashSet<>(files);
            } catch (IOException | UncheckedIOException failed) {
                problem = Optional.of(AppProblem.of("drill.unreadable", place));
            }
        });
    }

    private void addToList(DrillRecord added) {
        all = Stream.concat(Stream.of(added), all.stream()).limit(MAX_RESULTS).toList();
    }

    private Stream<DrillRecord> read(Path file) {
        try {
            return Stream.of(DrillRecordJson.read(TextFile.read(file, MAX_BYTES)));
        } catch (IOException | JacksonException | IllegalArgumentException damaged) {
            problem = Optional.of(AppProblem.of("drill.unreadable", file));
            return Stream.empty();
        }
    }

    /** Adds a result and drops the oldest beyond the limit. It blocks on disk I/O. */
    public synchronized void add(DrillRecord newest) {
        folder.ifPresent(place -> write(newest, place));
        addToList(newest);
    }

    private void write(DrillRecord newest, Path place) {
        try {
            // The names give the order, so a result must not get the earliest name because the clock was set back.
            long afterOthers = newestFirst(place).stream()
                    .mapToLong(file ->
                            Long.parseLong(String.valueOf(file.getFileName()).replaceAll("\\D", "")) + 1)
                    .findFirst()
                    .orElse(0);
            String name = String.format(Locale.ROOT, "drill-%013d.json", Math.max(newest.wallMillis(), afterOthers));
            WholeFile.write(Files.createDirectories(place).resolve(name), DrillRecordJson.text(newest));
            known.add(place.resolve(name));
            for (Path old : newestFirst(place).stream().skip(MAX_RESULTS).toList()) {
                Files.deleteIfExists(old);
            }
            problem = Optional.empty();
        } catch (IOException failed) {
            problem = Optional.of(AppProblem.of("drill.unsaved", place, AppProblem.ofWriting(failed)));
        }
    }

    private static List<Path> newestFirst(Path place) throws IOException {
        if (!Files.isDirectory(place)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("drill-\\d{13}\\.json"))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }
}
