package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.InvalidRecordingException;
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

/**
 * The directory with the archive's files. Each session (one period during which a console archives events) writes its
 * own file. When that file is full, it gets the suffix {@code .1} and a new file takes its name.
 *
 * @param prefix the start of the names of the files that are written and searched. Each tunnel has its own, because the
 *     same address may mean another server behind it. The size limit applies to all files together
 */
record ArchiveDirectory(Path path, String prefix) {
    private static final String TUNNEL_PREFIX = "^(tunnel-\\p{XDigit}+-)?";
    private static final String OLDER = ".1";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'events-'uuuuMMdd-HHmmss-SSS'-'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Creates the directory for servers without a tunnel. */
    ArchiveDirectory(Path path) {
        this(path, "");
    }

    /** Returns the same directory with the files of the servers behind this tunnel. */
    ArchiveDirectory behind(Tunnel tunnel) {
        return new ArchiveDirectory(
                path, tunnel instanceof Tunnel.None ? "" : "tunnel-" + TunnelIdentity.digest(tunnel) + "-");
    }

    /**
     * Creates the directory if necessary, and returns the path of the file for an archiving session that begins at this
     * time. The names give the order of the sessions, so after the clock was set back the name has a later time.
     */
    Path newSessionFile(long wallMillis) throws IOException {
        Files.createDirectories(path);
        long afterOthers = ofAllTunnels().stream()
                .mapToLong(file -> lastUseMillis(file) + 1)
                .max()
                .orElse(wallMillis);
        String begun = NAME.format(Instant.ofEpochMilli(Math.max(wallMillis, afterOthers)));
        return path.resolve(prefix + begun + ProcessHandle.current().pid() + ".rec");
    }

    /** Returns the archive's files, starting with the file that has the newest events. */
    List<Path> newestFirst() throws IOException {
        return ofAllTunnels().stream()
                .filter(file -> file.getFileName().toString().startsWith(prefix + "events-"))
                .toList();
    }

    private List<Path> ofAllTunnels() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(ArchiveDirectory::isOurs)
                    .sorted(Comparator.comparing(ArchiveDirectory::sessionName)
                            .reversed()
                            .thenComparing(Path::toString))
                    .toList();
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private static boolean isOurs(Path file) {
        return file.getFileName().toString().matches(TUNNEL_PREFIX + "events-.*\\.rec(\\.1)?");
    }

    /**
     * Returns the file's name without the suffix {@code .1}, so that a file and the older, rotated file of the same
     * archiving session have the same name.
     */
    static String sessionName(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(OLDER) ? name.substring(0, name.length() - OLDER.length()) : name;
    }

    /**
     * Returns the time in the file's name, which is no earlier than the start of its session, or 0 if there is none.
     */
    static long sessionStartMillis(Path file) {
        try {
            return Instant.from(NAME.parse(sessionName(file).replaceFirst(TUNNEL_PREFIX, ""), new ParsePosition(0)))
                    .toEpochMilli();
        } catch (DateTimeException renamed) {
            return 0;
        }
    }

    /** Returns when the file was last written, or the time in its name if the clock has been set back since. */
    static long lastUseMillis(Path file) {
        return Math.max(file.toFile().lastModified(), sessionStartMillis(file));
    }

    /** Returns the error message that explains why an unreadable file is skipped. */
    static Problem problem(Path file, Exception unreadable) {
        return unreadable instanceof InvalidRecordingException none
                ? Problem.from(none)
                : AppProblem.of(
                        "file.unreadable", file, (unreadable.getCause() == null ? unreadable : unreadable.getCause()));
    }

    /** Returns the total size of the archive's files. */
    long bytes() throws IOException {
        long bytes = 0;
        for (Path file : ofAllTunnels()) {
            bytes += sizeOf(file);
        }
        return bytes;
    }

    /** Returns the file's size, or 0 if another console has deleted the file in the meantime. */
    private static long sizeOf(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (NoSuchFileException gone) {
            return 0;
        }
    }

    /**
     * Deletes the least recently modified files until the total size is within the limit. The names cannot give this
     * order, because another console may still be writing a file that it began long ago.
     */
    void shrink(long limitBytes) throws IOException {
        long bytes = bytes();
        List<Path> files = new ArrayList<>(ofAllTunnels().reversed());
        Map<Path, Long> writtenMillis =
                files.stream().collect(Collectors.toMap(file -> file, ArchiveDirectory::lastUseMillis));
        // A session's older file ties with its newer one after the clock was set back, and the sort is stable.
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
