package io.ticketing.installer;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** A JDK or JRE that goes into an archive. It is copied, since jlink cannot link most JDKs of another system. */
record JavaRuntime(Path home, Platform platform) {
    private static final String FOR_DEVELOPERS = "(jmods|include|man|demo|docs)/.*|lib/(src\\.zip|ct\\.sym)";

    /** @throws IOException with a sentence for people, if the folder holds no Java 25 that runs on the platform */
    static JavaRuntime in(Path folder, Platform platform) throws IOException {
        Path home = Files.isDirectory(folder.resolve("Contents/Home")) ? folder.resolve("Contents/Home") : folder;
        if (!Files.exists(home.resolve("release"))) {
            throw unfit(folder, "has no file \"release\"");
        }
        Properties release = new Properties();
        try (Reader lines = Files.newBufferedReader(home.resolve("release"))) {
            release.load(lines);
        }
        String version = release.getProperty("JAVA_VERSION", "").replace("\"", "");
        String processor = release.getProperty("OS_ARCH", "").replace("\"", "");
        if (!version.startsWith("25")) {
            throw unfit(folder, "is Java " + version);
        }
        if (!Files.exists(home.resolve(platform.system().fileOfJava))) {
            throw unfit(folder, "is for another operating system");
        }
        // A runtime that jlink made names none.
        if (!processor.isEmpty() && !processor.matches(platform.processorNames())) {
            throw unfit(folder, "is for the processor " + processor);
        }
        return new JavaRuntime(home, platform);
    }

    private static IOException unfit(Path folder, String why) {
        return new IOException(
                folder + " " + why + ". Give --runtime an unpacked JDK or JRE 25 for the platform of --for.");
    }

    /** Whether the file of this name below its home, with slashes, goes into the archive. */
    boolean ships(String name) {
        // On Linux that is often a link to the authorities of the machine that builds. Without it the user's system's
        // count.
        boolean isOfThisMachine =
                name.equals("lib/security/cacerts") && platform.system() == Platform.OperatingSystem.LINUX;
        return !isOfThisMachine && !name.matches(FOR_DEVELOPERS);
    }
}
