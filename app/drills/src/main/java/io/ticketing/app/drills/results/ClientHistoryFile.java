package io.ticketing.app.drills.results;

import io.ticketing.file.TextFile;
import io.ticketing.file.WholeFile;
import io.ticketing.history.History;
import io.ticketing.history.Operation;
import io.ticketing.history.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes a client history as a file with one operation on each line. An operation may appear twice, once for
 * its call and once for its return; the line for the return is used.
 */
public final class ClientHistoryFile {
    private static final int MAX_BYTES = 1 << 30;

    private ClientHistoryFile() {}

    /** Writes the file atomically, replacing an existing one. */
    public static void write(Path path, List<Operation> operations) throws IOException {
        WholeFile.writeDocument(path, out -> {
            for (Operation operation : operations) {
                out.write(
                        (ClientHistoryJson.line(operation) + System.lineSeparator()).getBytes(StandardCharsets.UTF_8));
            }
        });
    }

    /**
     * The contents of a file.
     *
     * @param isCut whether the file ends in the middle of a line; that line is ignored
     */
    public record Content(History history, boolean isCut) {}

    /**
     * Reads a file.
     *
     * @throws IOException if the file cannot be read or a line is not a valid operation
     */
    public static Content read(Path path) throws IOException {
        String text = TextFile.read(path, MAX_BYTES);
        List<String> lines = text.lines().toList();
        boolean isCut = !lines.isEmpty() && !text.endsWith("\n") && ClientHistoryJson.isUnfinished(lines.getLast());
        Map<Long, Operation> operations = new LinkedHashMap<>();
        for (int i = 0; i < lines.size() - (isCut ? 1 : 0); i++) {
            if (!lines.get(i).isBlank() && !add(operation(lines.get(i), path, i + 1), operations)) {
                throw new IOException(path + ", line " + (i + 1)
                        + " has the id of another operation. Give each operation a unique id.");
            }
        }
        return new Content(History.of(new ArrayList<>(operations.values())), isCut);
    }

    /**
     * Adds the operation, and returns false if a different operation has the same id. In a sorted file, the call may
     * come after its return.
     */
    private static boolean add(Operation next, Map<Long, Operation> operations) {
        Operation earlier = operations.getOrDefault(next.id(), next);
        operations.put(
                next.id(),
                next.outcome() instanceof Outcome.Unknown && !(earlier.outcome() instanceof Outcome.Unknown)
                        ? earlier
                        : next);
        return earlier.client().equals(next.client())
                && earlier.request().equals(next.request())
                && earlier.callNanos() == next.callNanos();
    }

    private static Operation operation(String line, Path path, int number) throws IOException {
        try {
            return ClientHistoryJson.operation(line);
        } catch (IllegalArgumentException none) {
            throw new IOException(
                    path + ", line " + number + " is not a valid operation: " + none.getMessage() + ".", none);
        }
    }
}
