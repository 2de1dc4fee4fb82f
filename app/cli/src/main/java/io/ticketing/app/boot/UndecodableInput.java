package io.ticketing.app.boot;

import io.ticketing.protocol.KeyText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds arguments and environment variables that Java could not decode in this locale. Java silently replaces such
 * bytes with U+FFFD.
 */
final class UndecodableInput {
    private static final String REPLACEMENT = "\uFFFD";

    private UndecodableInput() {}

    /** Returns an error message if an argument or a {@code TICKETING_} variable could not be decoded. */
    static Optional<String> problem(List<String> arguments) {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        boolean isUtf8 = encoding.equals("UTF-8");
        return arguments.stream()
                .filter(argument -> argument.contains(REPLACEMENT) && !(isUtf8 && wasTyped(argument)))
                .findFirst()
                .map(argument -> "The argument \"" + KeyText.escaped(argument) + "\"")
                .or(() -> isUtf8 ? Optional.empty() : variable())
                .map(what -> what + " could not be decoded, because it is not valid in this locale's encoding, "
                        + encoding
                        + ". Set LC_ALL to a locale that \"locale -a\" lists and the terminal uses, such as"
                        + " C.UTF-8.");
    }

    private static Optional<String> variable() {
        return System.getenv().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("TICKETING_")
                        && entry.getValue().contains(REPLACEMENT))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /**
     * Returns whether the user really typed U+FFFD, which is valid in a key. Only Linux exposes the raw bytes, so the
     * answer is true on other systems.
     */
    private static boolean wasTyped(String argument) {
        try {
            return Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
                    .contains(new String(argument.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        } catch (IOException otherSystem) {
            return true;
        }
    }
}
