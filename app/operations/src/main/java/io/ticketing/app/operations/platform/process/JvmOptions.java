package io.ticketing.app.operations.platform.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Reads the table {@code resources/launcher/jvm-options}, for Java code that starts the program without a launcher. */
public final class JvmOptions {
    private static final String TABLE = "/io/ticketing/resources/launcher/jvm-options";

    private JvmOptions() {}

    /**
     * Returns the options of one section of the table, such as {@code console}.
     *
     * @throws IllegalArgumentException if the table has no such section
     */
    public static List<String> section(String name) {
        List<String> rest = table().lines()
                .dropWhile(line -> !line.startsWith("[" + name + "]"))
                .toList();
        if (rest.isEmpty()) {
            throw new IllegalArgumentException("The table of JVM options has no section " + name + ".");
        }
        return rest.stream()
                .skip(1)
                .takeWhile(line -> !line.startsWith("["))
                .filter(line -> line.startsWith("-"))
                .toList();
    }

    private static String table() {
        try (InputStream table = Objects.requireNonNull(JvmOptions.class.getResourceAsStream(TABLE), TABLE)) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
