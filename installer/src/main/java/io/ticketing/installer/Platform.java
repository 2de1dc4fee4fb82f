package io.ticketing.installer;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The operating system and processor that a package is built for. */
record Platform(OperatingSystem system, Processor processor) {
    /**
     * Each system has a file that identifies a Java runtime for it, and regular expressions for the system names and
     * file extensions of its native libraries.
     */
    enum OperatingSystem {
        WINDOWS("bin/java.exe", "windows", "dll"),
        MACOS("lib/libjava.dylib", "mac|osx|kqueue|darwin", "dylib|jnilib"),
        LINUX("lib/libjava.so", "linux|epoll|io_uring", "so");

        final String javaMarkerFile;
        private final String names;
        private final String extensions;

        OperatingSystem(String javaMarkerFile, String names, String extensions) {
            this.javaMarkerFile = javaMarkerFile;
            this.names = names;
            this.extensions = extensions;
        }
    }

    /** Each processor has a regular expression that matches the ways to spell its name. */
    enum Processor {
        X64("x64|x86_64|amd64"),
        ARM64("aarch64|aarch_64|arm64");

        private final String names;

        Processor(String names) {
            this.names = names;
        }
    }

    /** Returns the platform of the build machine. */
    static Platform current() {
        return of(System.getProperty("os.name"), System.getProperty("os.arch"));
    }

    /** Parses a name that {@code ./package zip --for} accepts, such as {@code windows-x64}. */
    static Platform named(String name) {
        String[] parts = name.split("-", 2);
        return of(parts[0], parts[1]);
    }

    static Platform of(String system, String processor) {
        Processor known = processor.matches(Processor.X64.names) ? Processor.X64 : Processor.ARM64;
        String name = system.toLowerCase(Locale.ROOT);
        if (name.startsWith("windows")) {
            return new Platform(OperatingSystem.WINDOWS, known);
        }
        return new Platform(name.startsWith("mac") ? OperatingSystem.MACOS : OperatingSystem.LINUX, known);
    }

    /**
     * Returns a regular expression for the processor architectures of the Java runtimes that can run the program on
     * this platform. Windows always includes x64, because JavaFX is not published for Windows on ARM.
     */
    String processorNames() {
        return system == OperatingSystem.WINDOWS ? processor.names + "|" + Processor.X64.names : processor.names;
    }

    /** Returns whether this platform can load the native library at this path in a jar. */
    boolean loads(String path) {
        List<String> parts = Arrays.asList(path.toLowerCase(Locale.ROOT).split("[/.]"));
        return parts.getLast().matches(system.extensions)
                && parts.stream().anyMatch(part -> part.matches(".*(" + system.names + ").*"))
                && parts.stream().anyMatch(part -> part.matches(".*(" + processorNames() + ")"));
    }
}
