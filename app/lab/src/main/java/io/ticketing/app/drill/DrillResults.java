package io.ticketing.app.drill;

import io.ticketing.app.words.AppProblem;
import io.ticketing.file.TextFile;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/** The latest 200 results. Each has a file of its own, so that two consoles never overwrite each other's. Thread-safe. */
public final class DrillResults {
    static final int KEPT = 200;

    private static final int MAX_BYTES = 4 << 20;

    private Optional<Path> folder = Optional.empty();
    private volatile List<DrillRecord> all = List.of();
    private volatile Optional<Problem> problem = Optional.empty();

    /** None, and in memory only until {@link #keepIn}. */
    public DrillResults() {}

    /** Newest first; the same object until one is added. Returns at once. */
    public List<DrillRecord> all() {
        return all;
    }

    /** What could not be read or written last. Returns at once. */
    public Optional<Problem> problem() {
        return problem;
    }

    /** Reads those of this folder, which need not exist, and writes new ones there. */
    public synchronized void keepIn(Path place) {
        folder = Optional.of(place);
        try {
            all = newestFirst(place).stream().limit(KEPT).flatMap(this::read).toList();
        } catch (IOException failed) {
            problem = Optional.of(AppProblem.of("drill.unreadable", place));
        }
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
        all = Stream.concat(Stream.of(newest), all.stream()).limit(KEPT).toList();
    }

    private void write(DrillRecord newest, Path place) {
        try {
            String name = String.format(Locale.ROOT, "drill-%013d.json", newest.wallMillis());
            WholeFile.write(Files.createDirectories(place).resolve(name), DrillRecordJson.text(newest));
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
