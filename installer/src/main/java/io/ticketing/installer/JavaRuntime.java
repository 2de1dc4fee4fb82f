package io.ticketing.installer;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * A JDK or JRE that is included in an archive. It is copied, because jlink cannot link most JDKs of another operating
 * system.
 */
record JavaRuntime(Path home, Platform platform) {
    private static final String DEVELOPMENT_FILES = "(jmods|include|man|demo|docs)/.*|lib/(src\\.zip|ct\\.sym)";

    /**
     * Finds the runtime in a directory.
     *
     * @throws IOException with a message for the user, if the directory contains no Java 25 or newer for the platform
     */
    static JavaRuntime in(Path directory, Platform platform) throws IOException {
        Path home =
                Files.isDirectory(directory.resolve("Contents/Home")) ? directory.resolve("Contents/Home") : directory;
        if (!Files.exists(home.resolve("release"))) {
            throw unsuitable(directory, "has no file \"release\"");
        }
        Properties release = new Properties();
        try (Reader lines = Files.newBufferedReader(home.resolve("release"))) {
            release.load(lines);
        }
        String version = release.getProperty("JAVA_VERSION", "").replace("\"", "");
        String processor = release.getProperty("OS_ARCH", "").replace("\"", "");
        if (!version.matches("(2[5-9]|[3-9]\\d).*")) {
            throw unsuitable(directory, "is Java " + version);
        }
        if (!Files.exists(home.resolve(platform.system().javaMarkerFile))) {
            throw unsuitable(directory, "is for another operating system");
        }
        // A runtime that jlink created does not state its processor architecture, so an empty value is accepted.
        if (!processor.isEmpty() && !processor.matches(platform.processorNames())) {
            throw unsuitable(directory, "is for the processor " + processor);
        }
        return new JavaRuntime(home, platform);
    }

    private static IOException unsuitable(Path directory, String reason) {
        return new IOException(directory + " " + reason
                + ". Give --runtime an unpacked JDK or JRE 25 or newer for the platform of --for.");
    }

    /**
     * Returns whether a file belongs in the archive. The name is relative to the runtime's home and uses forward
     * slashes.
     */
    boolean ships(String name) {
        // On Linux, cacerts is often a link to the build machine's certificate authorities. If cacerts is left out, the
        // program uses the authorities of the user's system.
        boolean isFromBuildMachine =
                name.equals("lib/security/cacerts") && platform.system() == Platform.OperatingSystem.LINUX;
        return !isFromBuildMachine && !name.matches(DEVELOPMENT_FILES);
    }
}
