package io.ticketing.app.operations.action.audit;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.ProblemJson;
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
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the audit trail in a file of JSON lines that only its owner can read. Lines are appended and never changed. If
 * a full disk leaves an incomplete line, that line stays and the next entry starts on a new line. This class is
 * thread-safe.
 */
public final class AuditFile implements AuditLog {
    /**
     * Only this much is read from the end of the file. It is enough for the largest batch of force releases; older
     * lines can be read with other tools.
     */
    private static final long MAX_READ_BYTES = 16 << 20;

    private static final ObjectMapper JSON = JsonMapper.builder()
            // Otherwise a method such as isLoss() becomes a field of the file.
            .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
            .addModule(ProblemJson.module())
            .build();

    private final Path path;

    /** Uses the file at this path, which need not exist yet. */
    public AuditFile(Path path) {
        this.path = path;
    }

    public Path path() {
        return path;
    }

    @Override
    public Optional<Problem> append(AuditLine line) {
        return appendAll(List.of(line));
    }

    /** Appends all lines with a single sync to the disk. */
    @Override
    public synchronized Optional<Problem> appendAll(List<AuditLine> lines) {
        String text =
                lines.stream().map(line -> JSON.writeValueAsString(line) + "\n").collect(Collectors.joining());
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            try (FileChannel file = open()) {
                writeThrough(file, (endsMidLine() ? "\n" : "") + text);
            }
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of(AppProblem.of("audit.full", path, AppProblem.ofWriting(failed)));
        }
    }

    @Override
    public Optional<Claim> claim(String requestId) {
        return ClaimFile.claim(path, requestId);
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

    private boolean endsMidLine() throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            ByteBuffer last = ByteBuffer.allocate(1);
            return file.size() > 0 && file.read(last, file.size() - 1) == 1 && last.get(0) != '\n';
        }
    }

    /**
     * The result of reading the audit file.
     *
     * @param lines the valid lines, in the order of the file
     * @param unreadable the number of lines that could not be parsed
     * @param cut whether older lines were skipped because the file is too long
     */
    public record Trail(List<AuditLine> lines, int unreadable, boolean cut) {
        /** The result of reading an audit file that is empty or does not exist. */
        public static final Trail NONE = new Trail(List.of(), 0, false);
    }

    /**
     * Reads the newest lines of the file.
     *
     * @throws IOException if the file exists but cannot be read
     */
    public Trail read() throws IOException {
        if (!Files.exists(path)) {
            return Trail.NONE;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.READ)) {
            long from = Math.max(0, file.size() - MAX_READ_BYTES);
            ByteBuffer bytes = ByteBuffer.allocate((int) (file.size() - from));
            while (bytes.hasRemaining() && file.read(bytes, from + bytes.position()) >= 0) {}
            return parse(new String(bytes.array(), 0, bytes.position(), StandardCharsets.UTF_8), from > 0);
        }
    }

    @Override
    public List<AuditLine> lines() {
        try {
            return read().lines();
        } catch (IOException unreadable) {
            // The Actions view reports a file that cannot be read.
            return List.of();
        }
    }

    private static Trail parse(String text, boolean cut) {
        String whole = cut ? text.substring(text.indexOf('\n') + 1) : text;
        List<String> written = whole.lines().filter(line -> !line.isBlank()).toList();
        List<AuditLine> lines = new ArrayList<>();
        written.forEach(line -> parse(line).ifPresent(lines::add));
        return new Trail(List.copyOf(lines), written.size() - lines.size(), cut);
    }

    /**
     * Parses one line. Each line is decoded separately, so that a line that was cut off inside a character does not
     * affect the others.
     */
    private static Optional<AuditLine> parse(String line) {
        try {
            return Optional.ofNullable(
                    JSON.readValue(TextFile.decode(line.getBytes(StandardCharsets.UTF_8)), AuditLine.class));
        } catch (JacksonException | UnreadableText torn) {
            return Optional.empty();
        }
    }
}
