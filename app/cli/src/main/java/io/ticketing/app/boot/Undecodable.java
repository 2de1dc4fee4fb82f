package io.ticketing.app.boot;

import io.ticketing.protocol.KeyText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds arguments and variables whose bytes Java could not read in this locale, and has replaced without a word. */
final class Undecodable {
    private static final String REPLACEMENT = "\uFFFD";

    private Undecodable() {}

    /** Why this process must not act on these arguments or its environment; empty if all arrived whole. */
    static Optional<String> problem(List<String> arguments) {
        String encoding = System.getProperty("sun.jnu.encoding", "UTF-8");
        boolean isUtf8 = encoding.equals("UTF-8");
        return arguments.stream()
                .filter(argument -> argument.contains(REPLACEMENT) && !(isUtf8 && wasTyped(argument)))
                .findFirst()
                .map(argument -> "The argument \"" + KeyText.escaped(argument) + "\"")
                .or(() -> isUtf8 ? Optional.empty() : variable())
                .map(what -> what + " did not arrive whole: it is not text in this locale's encoding, " + encoding
                        + ". Set LC_ALL to a locale that \"locale -a\" lists and the terminal uses, such as C.UTF-8.");
    }

    private static Optional<String> variable() {
        return System.getenv().entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("TICKETING_")
                        && entry.getValue().contains(REPLACEMENT))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** UTF-8 can carry the replacement character itself, and a key may have it. Only Linux lets the bytes be seen. */
    private static boolean wasTyped(String argument) {
        try {
            return Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1)
                    .contains(new String(argument.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
        } catch (IOException otherSystem) {
            return true;
        }
    }
}
