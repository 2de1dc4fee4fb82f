package io.ticketing.app.learn.lessons.read;

import io.ticketing.app.learn.lessons.ExampleNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A folder of YAML files that is bundled with the program, and the German for their texts. */
public final class BundledFolder {
    private static final String ENDING = ".yaml";

    private final String folderName;
    private final String path;

    public BundledFolder(String folderName) {
        this.folderName = folderName;
        this.path = "io/ticketing/resources/" + folderName + "/";
    }

    /** Returns the sorted names of the YAML files, without the file extension. */
    public List<String> names() {
        URL folder = BundledFolder.class.getClassLoader().getResource(path);
        return folder == null ? List.of() : names(folder);
    }

    private List<String> names(URL folder) {
        try {
            return folder.getProtocol().equals("jar") ? inJar(folder) : inFolder(folder.toURI());
        } catch (IOException | URISyntaxException broken) {
            throw new IllegalStateException("The program's own " + folderName + " cannot be read.", broken);
        }
    }

    private List<String> inJar(URL folder) throws IOException {
        JarFile jar = ((JarURLConnection) folder.openConnection()).getJarFile();
        return sorted(jar.stream()
                .map(entry -> entry.getName())
                .filter(name -> name.startsWith(path))
                .map(name -> name.substring(path.length())));
    }

    private static List<String> inFolder(URI folder) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return sorted(files.map(file -> String.valueOf(file.getFileName())));
        }
    }

    private static List<String> sorted(Stream<String> files) {
        return files.filter(name -> name.endsWith(ENDING))
                .map(name -> name.substring(0, name.length() - ENDING.length()))
                .sorted(Comparator.comparing(BundledFolder::sortKey))
                .toList();
    }

    /** Pads a file's number, so that lesson 2 comes before lesson 10. */
    private static String sortKey(String name) {
        return name.replaceFirst("-(?=\\d-)", "-0");
    }

    /** Returns the file name to use in messages. */
    public String sourceOf(String name) {
        return folderName + "/" + name + ENDING;
    }

    /** Returns the name of the bundled file that has this {@linkplain #sourceOf source}, if there is one. */
    public Optional<String> nameOf(String source) {
        return names().stream().filter(name -> sourceOf(name).equals(source)).findFirst();
    }

    /** Returns a file's text, with its keys and resources named in the current language. */
    public String yaml(String name) {
        return ExampleNames.inYaml(text(name + ENDING));
    }

    private String text(String file) {
        try (InputStream text = BundledFolder.class.getClassLoader().getResourceAsStream(path + file)) {
            if (text == null) {
                throw new IllegalArgumentException("The program has no " + path + file + ".");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    /**
     * Returns the German translations of the files' texts, keyed by the English text. In german.txt, each English
     * line is followed by its German line, and a blank line separates the pairs.
     */
    public Map<String, String> german() {
        List<String> lines =
                text("german.txt").lines().filter(line -> !line.isBlank()).toList();
        return IntStream.range(0, lines.size() / 2)
                .boxed()
                .collect(Collectors.toUnmodifiableMap(i -> lines.get(2 * i), i -> lines.get(2 * i + 1)));
    }
}
