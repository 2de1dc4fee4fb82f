package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Removes native libraries from the jars in a directory, which is the only argument. Libraries at the top level of a
 * jar (those of JavaFX) are moved next to the jars, so that JavaFX need not copy them into the user's home. Libraries
 * for other operating systems and processors are deleted.
 */
final class NativeLibraries {
    private static final List<String> EXTENSIONS = List.of(".so", ".dll", ".dylib", ".jnilib");

    private final Path directory;
    private final Platform platform;

    NativeLibraries(Path directory, Platform platform) {
        this.directory = directory;
        this.platform = platform;
    }

    public static void main(String[] arguments) throws IOException {
        new NativeLibraries(Path.of(arguments[0]), Platform.current()).extract();
    }

    void extract() throws IOException {
        for (Path jar : jars(directory)) {
            try (FileSystem inside = FileSystems.newFileSystem(jar)) {
                Path top = inside.getPath("/");
                for (Path library : libraries(top)) {
                    extract(library, top);
                }
            }
        }
    }

    private void extract(Path library, Path top) throws IOException {
        if (top.equals(library.getParent())) {
            Path beside = directory.resolve(String.valueOf(library.getFileName()));
            Files.copy(library, beside, StandardCopyOption.REPLACE_EXISTING);
            Files.delete(library);
        } else if (!platform.loads(library.toString())) {
            Files.delete(library);
        }
    }

    private static List<Path> libraries(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(NativeLibraries::isLibrary).toList();
        }
    }

    private static boolean isLibrary(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return EXTENSIONS.stream().anyMatch(name::endsWith);
    }

    private static List<Path> jars(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
    }
}
