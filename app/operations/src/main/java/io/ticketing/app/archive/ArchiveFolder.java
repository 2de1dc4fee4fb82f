package io.ticketing.app.archive;

import io.ticketing.app.recording.NoRecording;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.ParsePosition;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of the archive: each time that keeping begins has one of its own, and a {@code .1} beside it once that is full. */
record ArchiveFolder(Path path) {
    private static final String OLDER = ".1";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'events-'uuuuMMdd-HHmmss-SSS'-'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Where keeping may begin now. */
    Path fresh(long wallMillis) throws IOException {
        Files.createDirectories(path);
        String begun = NAME.format(Instant.ofEpochMilli(wallMillis));
        return path.resolve(begun + ProcessHandle.current().pid() + ".rec");
    }

    /** The files, those with the newest events first. */
    List<Path> newestFirst() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(ArchiveFolder::isOurs)
                    .sorted(Comparator.comparing(ArchiveFolder::beginning)
                            .reversed()
                            .thenComparing(Path::toString))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private static boolean isOurs(Path file) {
        return file.getFileName().toString().matches("events-.*\\.rec(\\.1)?");
    }

    /** The same for the files of one beginning. */
    static String beginning(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(OLDER) ? name.substring(0, name.length() - OLDER.length()) : name;
    }

    /** When keeping began, by the wall clock of whoever kept it; long ago where the name does not tell. */
    static long beganMillis(Path file) {
        try {
            return Instant.from(NAME.parse(beginning(file), new ParsePosition(0)))
                    .toEpochMilli();
        } catch (DateTimeException renamed) {
            return 0;
        }
    }

    /** Why it is left out, in a sentence. */
    static Problem problem(Path file, Exception unreadable) {
        return unreadable instanceof NoRecording none
                ? Problem.from(none)
                : AppProblem.of(
                        "file.unreadable", file, (unreadable.getCause() == null ? unreadable : unreadable.getCause()));
    }

    /** Of all files together. */
    long bytes() throws IOException {
        long bytes = 0;
        for (Path file : newestFirst()) {
            bytes += sizeOf(file);
        }
        return bytes;
    }

    /** Another console may have removed it meanwhile. */
    private static long sizeOf(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException gone) {
            return 0;
        }
    }

    /** Removes the files that were written longest ago, until the rest has no more bytes than this. Another console may write an early one. */
    void shrink(long limitBytes) throws IOException {
        long bytes = bytes();
        List<Path> files = new ArrayList<>(newestFirst().reversed());
        Map<Path, Long> writtenMillis = files.stream()
                .collect(Collectors.toMap(file -> file, file -> file.toFile().lastModified()));
        files.sort(Comparator.comparing(writtenMillis::get));
        for (Path oldest : files) {
            if (bytes <= limitBytes) {
                return;
            }
            bytes -= sizeOf(oldest);
            Files.deleteIfExists(oldest);
        }
    }
}
