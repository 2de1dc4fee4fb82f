package io.ticketing.app.audit;

import io.ticketing.app.words.AppProblem;
import io.ticketing.app.words.ProblemJson;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The audit trail as a file of JSON lines, for its user's eyes alone. Lines are added and never changed; what stands half
 * written after a full disk stays as it is, and the next line begins anew. On any thread.
 */
public final class AuditFile implements AuditLog {
    /** Enough for the longest release of many locks at once. More of a long file is left to other tools. */
    private static final long READ_AT_MOST_BYTES = 16 << 20;

    private static final ObjectMapper JSON =
            JsonMapper.builder().addModule(ProblemJson.module()).build();

    private final Path path;

    /** The file at this path, which need not exist. */
    public AuditFile(Path path) {
        this.path = path;
    }

    /** Where it is. */
    public Path path() {
        return path;
    }

    @Override
    public Optional<Problem> append(AuditLine line) {
        return appendAll(List.of(line));
    }

    /** Waits for the disk only once. */
    @Override
    public synchronized Optional<Problem> appendAll(List<AuditLine> lines) {
        String text =
                lines.stream().map(line -> JSON.writeValueAsString(line) + "\n").collect(Collectors.joining());
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            try (FileChannel file = open()) {
                writeThrough(file, (isTorn() ? "\n" : "") + text);
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(AppProblem.of("audit.full", path, failed));
        }
    }

    private FileChannel open() throws IOException {
        Set<StandardOpenOption> options =
                Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.APPEND);
        return FileChannel.open(path, options, ownersOnly());
    }

    private FileAttribute<?>[] ownersOnly() {
        boolean posix = path.getFileSystem().supportedFileAttributeViews().contains("posix");
        return posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }

    private static void writeThrough(FileChannel file, String text) throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        while (rest.hasRemaining()) {
            file.write(rest);
        }
        file.force(true);
    }

    private boolean isTorn() throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return file.size() > 0 && file.read(last, file.size() - 1) == 1 && last.get(0) != '\n';
        }
    }

    /**
     * What was read.
     *
     * @param lines in the order of the file
     * @param unreadable how many lines were none
     * @param cut whether older lines were left out
     */
    public record Trail(List<AuditLine> lines, int unreadable, boolean cut) {
        /** Nothing was done yet. */
        public static final Trail NONE = new Trail(List.of(), 0, false);
    }

    /**
     * Reads the newest part of it.
     *
     * @throws IOException if it is there and cannot be read
     */
    public Trail read() throws IOException {
        if (!Files.exists(path)) {
            return Trail.NONE;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            long from = Math.max(0, file.size() - READ_AT_MOST_BYTES);
            ByteBuffer bytes = ByteBuffer.allocate((int) (file.size() - from));
            while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) >= 0) {}
            return parse(new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8), from > 0);
        }
    }

    private static Trail parse(String text, boolean cut) {
        String whole = cut ? text.substring(text.indexOf('\n') + 1) : text;
        List<String> written = whole.lines().filter(line -> !line.isBlank()).toList();
        List<AuditLine> lines = new ArrayList<>();
        written.forEach(line -> parse(line).ifPresent(lines::add));
        return new Trail(List.copyOf(lines), written.size() - lines.size(), cut);
    }

    /** Line by line, so that one that is torn in the middle of a character costs no others. */
    private static Optional<AuditLine> parse(String line) {
        try {
            return Optional.ofNullable(
                    JSON.readValue(TextFile.decode(line.getBytes(StandardCharsets.UTF_8)), AuditLine.class));
        } catch (JacksonException | UnreadableText torn) {
            return Optional.empty();
        }
    }
}
