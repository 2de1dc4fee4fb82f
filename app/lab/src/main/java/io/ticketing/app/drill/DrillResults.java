package io.ticketing.app.drill;

import io.ticketing.app.words.AppProblem;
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

/** The latest 200 results. Each has a file of its own, so that consoles and commands share one folder. Thread-safe. */
public final class DrillResults {
    static final int KEPT = 200;

    private static final int MAX_BYTES = 4 << 20;

    private Optional<Path> folder = Optional.empty();
    private Set<Path> known = new HashSet<>();
    private volatile List<DrillRecord> all = List.of();
    private volatile Optional<Problem> problem = Optional.empty();

    /** None, and in memory only until {@link #keepBeside}. */
    public DrillResults() {}

    /** Newest first; the same object until one is added. Returns at once. */
    public List<DrillRecord> all() {
        return all;
    }

    /** What could not be read or written last. Returns at once. */
    public Optional<Problem> problem() {
        return problem;
    }

    /** Reads those of the folder beside this settings file, which need not exist, and writes new ones there. */
    public synchronized void keepBeside(Path settings) {
        folder = Optional.of(settings.resolveSibling("drills"));
        refresh();
    }

    /** Reads what other processes have added meanwhile. Waits for the disk. */
    public synchronized void refresh() {
        folder.ifPresent(place -> {
            try {
                List<Path> files = newestFirst(place).stream().limit(KEPT).toList();
                files.stream()
                        .filter(file -> !known.contains(file))
                        .flatMap(this::read)
                        .forEach(this::list);
                known = new HashSet<>(files);
            } catch (IOException | UncheckedIOException failed) {
                problem = Optional.of(AppProblem.of("drill.unreadable", place));
            }
        });
    }

    private void list(DrillRecord added) {
        all = Stream.concat(Stream.of(added), all.stream())
                .sorted(Comparator.comparingLong(DrillRecord::wallMillis).reversed())
                .limit(KEPT)
                .toList();
    }

    private Stream<DrillRecord> read(Path file) {
        try {
            return Stream.of(DrillRecordJson.read(TextFile.read(file, MAX_BYTES)));
        } catch (IOException | JacksonException | IllegalArgumentException damaged) {
            problem = Optional.of(AppProblem.of("drill.unreadable", file));
            return Stream.empty();
        }
    }

    /** Keeps one more, and forgets the oldest. Waits for the disk. */
    public synchronized void add(DrillRecord newest) {
        folder.ifPresent(place -> write(newest, place));
        list(newest);
    }

    private void write(DrillRecord newest, Path place) {
        try {
            String name = String.format(Locale.ROOT, "drill-%013d.json", newest.wallMillis());
            WholeFile.write(Files.createDirectories(place).resolve(name), DrillRecordJson.text(newest));
            known.add(place.resolve(name));
            for (Path old : newestFirst(place).stream().skip(KEPT).toList()) {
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
