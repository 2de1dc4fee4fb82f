package io.ticketing.installer;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects the licence and notice files inside jars, and adds the texts that {@code installer/licences} supplies for
 * them. Identical texts are listed once.
 */
final class LicenceTexts {
    static final String TABLE = "libraries.properties";

    private static final String OWN_JARS = "ticketing-";
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(.+-)?(LICEN[SC]E|NOTICE|COPYING)([-.].+)?(?<!\\.class)");

    /** Any other legal file may concern only a work that the library bundles. */
    private static final Pattern LICENCE_OF_JAR =
            Pattern.compile("(?i)/(META-INF/)?(LICEN[SC]E|COPYING)(\\.txt|\\.md)?");

    private final Path supplied;
    private final Properties table = new Properties();
    private final Map<String, Set<String>> jarsByText = new LinkedHashMap<>();

    /** Reads the table in the directory of the supplied texts. */
    LicenceTexts(Path supplied) throws IOException {
        this.supplied = supplied;
        try (Reader lines = Files.newBufferedReader(supplied.resolve(TABLE))) {
            table.load(lines);
        }
    }

    /**
     * Adds the texts of a jar.
     *
     * @throws IllegalStateException if the jar is a library whose licence text is neither inside it nor supplied
     */
    void addFrom(Path jar) throws IOException {
        String name = name(jar);
        List<Path> texts = new ArrayList<>(suppliedFor(name));
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            List<Path> own = legalFiles(inside.getPath("/"));
            if (texts.isEmpty()
                    && !name.startsWith(OWN_JARS)
                    && own.stream().map(Path::toString).noneMatch(LICENCE_OF_JAR.asMatchPredicate())) {
                throw new IllegalStateException(name + " has no licence text, so it may not be shipped. Copy its text"
                        + " into installer/licences, and name it in " + TABLE + " there.");
            }
            texts.addAll(own);
            for (Path file : texts) {
                String text = Files.readString(file).replace("\r\n", "\n").strip();
                jarsByText.computeIfAbsent(text, _ -> new LinkedHashSet<>()).add(name);
            }
        }
    }

    String asText() {
        StringBuilder all = new StringBuilder();
        jarsByText.forEach((text, jars) -> all.append("\n\n==== %s\n\n%s\n".formatted(String.join(", ", jars), text)));
        return all.toString();
    }

    private List<Path> suppliedFor(String jar) {
        return table.stringPropertyNames().stream()
                .filter(library -> jar.startsWith(library + "-"))
                .sorted()
                .flatMap(library -> Stream.of(table.getProperty(library, "").split(" +")))
                .map(supplied::resolve)
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    private static List<Path> legalFiles(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            return files.filter(file -> LEGAL_FILE.matcher(name(file)).matches())
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }
}
