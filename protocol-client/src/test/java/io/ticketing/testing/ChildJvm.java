package io.ticketing.testing;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command line of a child JVM. It has the JDK of the tests, and by default their class path. It is immutable. */
public final class ChildJvm {
    /** Few children run long enough to gain from the optimizing compiler. A later option overrides this one. */
    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

    private final String main;
    private final List<String> options;
    private final List<Path> classPath;

    private ChildJvm(String main, List<String> options, List<Path> classPath) {
        this.main = main;
        this.options = options;
        this.classPath = classPath;
    }

    public static ChildJvm of(Class<?> main) {
        return of(main.getName());
    }

    /** Runs the class or the source file of this name. */
    public static ChildJvm of(String main) {
        // On macOS, only this property keeps the child away from the user's own settings.
        String home = "-Duser.home=" + System.getProperty("user.home");
        return new ChildJvm(main, List.of(QUICK_START, home), testClassPath());
    }

    /** Adds options of the JVM. */
    public ChildJvm withOptions(String... more) {
        return new ChildJvm(
                main, Stream.concat(options.stream(), Stream.of(more)).toList(), classPath);
    }

    public ChildJvm withClassPath(List<Path> entries) {
        return new ChildJvm(main, options, List.copyOf(entries));
    }

    /** Puts these classes ahead of all others on the class path. */
    public ChildJvm withClassesFrom(Path directory) {
        return withClassPath(
                Stream.concat(Stream.of(directory), classPath.stream()).toList());
    }

    /** Returns the words of the command in a new list, to which the caller may add. */
    public List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(List.of(tool("java")));
        command.addAll(options);
        command.addAll(List.of("-cp", joined(classPath), main));
        command.addAll(List.of(arguments));
        return command;
    }

    public ProcessBuilder process(String... arguments) {
        return new ProcessBuilder(command(arguments));
    }

    /** Returns the command for a POSIX shell. */
    public String shellCommand() {
        return quoted(command());
    }

    /** Returns the start of a command for a POSIX shell that compiles against the class path of the tests. */
    public static String javacShellCommand() {
        return quoted(List.of(tool("javac"), "-J" + QUICK_START, "-proc:none", "-cp", joined(testClassPath())));
    }

    public static List<Path> testClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static String joined(List<Path> entries) {
        return entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static String quoted(List<String> words) {
        return words.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
