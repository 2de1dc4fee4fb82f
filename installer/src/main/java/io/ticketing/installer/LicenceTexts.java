package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Collects the licence and notice files in the libraries' jars. Identical texts are listed once. */
final class LicenceTexts {
    /** Maps each text to the names of the jars that contain it. */
    private final Map<String, String> jarsByText = new TreeMap<>();

    void addFrom(Path jar) throws IOException {
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            for (Path text : texts(inside.getPath("/"))) {
                jarsByText.merge(Files.readString(text).strip(), name(jar), LicenceTexts::joinJarNames);
            }
        }
    }

    String asText() {
        StringBuilder all = new StringBuilder();
        jarsByText.forEach((text, jars) ->
                all.append("\n\n==== ").append(jars).append("\n\n").append(text).append('\n'));
        return all.toString();
    }

    private static String joinJarNames(String jars, String other) {
        return jars.endsWith(other) ? jars : jars + ", " + other;
    }

    private static String name(Path jar) {
        return String.valueOf(jar.getFileName());
    }

    private static List<Path> texts(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top, 2)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> name(file).matches("(?i)(LICEN[SC]E|NOTICE|COPYING)(-[\\w.-]+)?(\\.(txt|md))?"))
                    .sorted()
                    .toList();
        }
    }
}
