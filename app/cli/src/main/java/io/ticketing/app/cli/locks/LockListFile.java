package io.ticketing.app.cli.locks;

import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.UnsignedText;
import io.ticketing.file.PathText;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import picocli.CommandLine.ParameterException;

/**
 * Reads a list of locks. Each line has a key as tables print it, a space and the fencing token; the rest of the line is
 * ignored.
 */
final class LockListFile {
    static final String STANDARD_INPUT = "-";

    /** The size limit is several times the longest output of a dry run. */
    private static final int MAX_BYTES = 64 << 20;

    private LockListFile() {}

    /**
     * Reads the file, or standard input for "-".
     *
     * @param wrong creates the exception for an unreadable file or an invalid line
     */
    static List<SeenLock> read(String file, Function<String, ParameterException> wrong) {
        List<String> lines = text(file, wrong).lines().toList();
        List<SeenLock> locks = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            int number = i + 1;
            if (!lines.get(i).isBlank()) {
                locks.add(parse(lines.get(i))
                        .orElseThrow(() -> wrong.apply("--from: line " + number
                                + " does not start with a key and its token. Use the format"
                                + " that --dry-run prints without --json. Nothing was released.")));
            }
        }
        return locks;
    }

    private static String text(String file, Function<String, ParameterException> wrong) {
        try {
            return file.equals(STANDARD_INPUT) ? standardInput(wrong) : TextFile.read(PathText.read(file), MAX_BYTES);
        } catch (UnreadableText unreadable) {
            throw wrong.apply("--from: " + unreadable.sentence(file.equals(STANDARD_INPUT) ? "The input" : file));
        } catch (IOException | IllegalArgumentException unreadable) {
            throw wrong.apply("--from: " + AppProblem.of("file.unreadable", file, unreadable));
        }
    }

    private static String standardInput(Function<String, ParameterException> wrong) throws IOException {
        byte[] bytes = System.in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw wrong.apply("--from: the input is too large to be a list of locks.");
        }
        return TextFile.decode(bytes);
    }

    private static Optional<SeenLock> parse(String line) {
        String[] fields = line.trim().split("[ \\t]+", 3);
        OptionalLong token = fields.length < 2 ? OptionalLong.empty() : UnsignedText.parse(fields[1]);
        return KeyText.unescaped(fields[0])
                .filter(key -> Key.problemOf(key).isEmpty() && token.orElse(0) != 0)
                .map(key -> new SeenLock(Key.of(key), token.getAsLong()));
    }
}
