package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the zip archive for any platform from the files in {@code installer/target}, and prints its path. The
 * arguments are the checkout, the platform's name and, optionally, the directory of a JDK to include.
 */
final class ZipPackage {
    /** Executable files are recognized by name, because a Windows build machine has no executable permission. */
    private static final String EXECUTABLE = "(.*/)?(ticketing|ticketing-console|runtime/bin/[^/]+|jspawnhelper)";

    private static final String PLATFORM_JAVAFX_JAR = "(javafx-[a-z]+-[\\d.]+)-.+\\.jar";

    private final Path checkout;
    private final Path built;
    private final Path tree;
    private final String platformName;
    private final Platform platform;
    private final String version;

    ZipPackage(Path checkout, String platformName) throws IOException {
        this.checkout = checkout;
        this.built = checkout.resolve("installer/target");
        this.tree = built.resolve("zip");
        this.platformName = platformName;
        this.platform = Platform.named(platformName);
        this.version = Files.readString(built.resolve("version"));
    }

    public static void main(String[] arguments) {
        Optional<Path> jdk = Stream.of(arguments).skip(2).map(Path::of).findFirst();
        try {
            System.out.println(new ZipPackage(Path.of(arguments[0]), arguments[1]).write(jdk));
        } catch (IOException failed) {
            System.err.println("package: cannot create the archive: " + failed.getMessage());
            System.exit(2);
        }
    }

    Path write(Optional<Path> jdk) throws IOException {
        Path program = tree.resolve(
                platform.system() == Platform.OperatingSystem.MACOS ? "Ticketing.app/Contents/Resources" : "");
        if (jdk.isPresent()) {
            JavaRuntime runtime = JavaRuntime.in(jdk.get(), platform);
            copy(runtime.home(), program.resolve("runtime"), runtime::ships);
        }
        addLibraries(program.resolve("lib"));
        addLaunchers(program);
        // The bill of materials is left out, because it names the JavaFX jars of the build machine's platform.
        copy(built.resolve("share/doc/ticketing"), tree, name -> !name.endsWith(".cdx.json"));
        Files.copy(checkout.resolve("LICENSE"), tree.resolve("LICENSE"));
        return pack(built.resolve(
                "ticketing-%s-%s%s.zip".formatted(version, platformName, jdk.isPresent() ? "-with-java" : "")));
    }

    private void addLibraries(Path lib) throws IOException {
        List<String> needed = javaFxModules(built.resolve("jars"));
        if (!needed.equals(javaFxModules(built.resolve("javafx")))) {
            throw new IOException(
                    "The program needs " + needed + ". List exactly these JavaFX modules in installer/pom.xml.");
        }
        copy(built.resolve("jars"), lib, name -> !name.matches(PLATFORM_JAVAFX_JAR));
        copy(built.resolve("javafx"), lib, _ -> true);
        new NativeLibraries(lib, platform).extract();
        copy(checkout.resolve("resources/launcher"), lib, _ -> true);
    }

    private static List<String> javaFxModules(Path jars) throws IOException {
        return names(jars).stream()
                .filter(name -> name.matches(PLATFORM_JAVAFX_JAR))
                .map(name -> name.replaceAll(PLATFORM_JAVAFX_JAR, "$1"))
                .toList();
    }

    private void addLaunchers(Path program) throws IOException {
        switch (platform.system()) {
            case WINDOWS -> {
                writeTemplate("ticketing.cmd", tree.resolve("ticketing.cmd"));
                writeTemplate("ticketing-console.cmd", tree.resolve("ticketing-console.cmd"));
                writeTemplate("find-java.cmd", tree.resolve("lib/find-java.cmd"));
            }
            case LINUX -> {
                writeTemplate("ticketing", tree.resolve("ticketing"));
                writeTemplate("ticketing-console", tree.resolve("ticketing-console"));
            }
            case MACOS -> {
                writeTemplate("ticketing-beside-app", tree.resolve("ticketing"));
                writeTemplate("ticketing", program.resolve("ticketing"));
                writeTemplate("ticketing-console", program.resolveSibling("MacOS/ticketing-console"));
                writeTemplate("Info.plist", program.resolveSibling("Info.plist"));
                Files.copy(built.resolve("icons/ticketing.icns"), program.resolve("ticketing.icns"));
            }
        }
    }

    private void writeTemplate(String template, Path file) throws IOException {
        String text = Files.readString(checkout.resolve("installer/zip").resolve(template))
                .replace("@VERSION@", version)
                .replace("@PLATFORM@", platformName)
                .replace("@PROCESSORS@", platform.processorNames())
                .replace(
                        "@COMMAND@",
                        platform.system() == Platform.OperatingSystem.MACOS ? "../Resources/ticketing" : "ticketing")
                .replaceAll("\\R", template.endsWith(".cmd") ? "\r\n" : "\n");
        Files.writeString(createParents(file), text);
    }

    private Path pack(Path zip) throws IOException {
        Files.deleteIfExists(zip);
        try (FileSystem inside =
                FileSystems.newFileSystem(zip, Map.of("create", true, "enablePosixFileAttributes", true))) {
            for (String name : names(tree)) {
                Path entry =
                        Files.copy(tree.resolve(name), createParents(inside.getPath("ticketing-" + version, name)));
                Files.setPosixFilePermissions(
                        entry, PosixFilePermissions.fromString(name.matches(EXECUTABLE) ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
        return Files.write(zip, ZipFileTypes.markRegularFiles(Files.readAllBytes(zip)));
    }

    private static void copy(Path from, Path to, Predicate<String> isWanted) throws IOException {
        for (String name : names(from).stream().filter(isWanted).toList()) {
            Files.copy(from.resolve(name), createParents(to.resolve(name)));
        }
    }

    private static Path createParents(Path file) throws IOException {
        Files.createDirectories(file.resolve("..").normalize());
        return file;
    }

    /**
     * Returns the relative paths of all files in a directory tree, with forward slashes. Links are followed, because
     * Windows cannot unpack them.
     */
    private static List<String> names(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> directory.relativize(file).toString().replace('\\', '/'))
                    .sorted()
                    .toList();
        }
    }
}
