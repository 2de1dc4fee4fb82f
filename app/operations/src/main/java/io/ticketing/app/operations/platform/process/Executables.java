package io.ticketing.app.operations.platform.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds programs as a shell does. */
public final class Executables {
    private Executables() {}

    /** Returns the executable file that has this path, or this name in a directory of the {@code PATH}. */
    public static Optional<Path> find(String program) {
        Stream<String> candidates = program.contains("/") || program.contains(File.separator)
                ? Stream.of(program)
                : Arrays.stream(System.getenv()
                                .getOrDefault("PATH", "/usr/bin:/bin")
                                .split(File.pathSeparator, -1))
                        .filter(directory -> !directory.isEmpty())
                        .map(directory -> directory + "/" + program);
        return candidates.flatMap(Executables::executable).findFirst();
    }

    private static Stream<Path> executable(String name) {
        try {
            return Stream.of(Path.of(name).toAbsolutePath())
                    .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
        } catch (InvalidPathException notAPath) {
            return Stream.empty();
        }
    }
}
