package io.ticketing.installer;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What a package is for: an operating system on a processor. */
record Platform(OperatingSystem system, Processor processor) {
    /** Each with a file that only its Javas have, and with patterns of how native libraries name it and end. */
    enum OperatingSystem {
        WINDOWS("bin/java.exe", "windows", "dll"),
        MACOS("lib/libjava.dylib", "mac|osx|kqueue|darwin", "dylib|jnilib"),
        LINUX("lib/libjava.so", "linux|epoll|io_uring", "so");

        final String fileOfJava;
        private final String names;
        private final String endings;

        OperatingSystem(String fileOfJava, String names, String endings) {
            this.fileOfJava = fileOfJava;
            this.names = names;
            this.endings = endings;
        }
    }

    /** Each with a pattern of its spellings. */
    enum Processor {
        X64("x64|x86_64|amd64"),
        ARM64("aarch64|aarch_64|arm64");

        private final String names;

        Processor(String names) {
            this.names = names;
        }
    }

    /** The machine that builds. */
    static Platform current() {
        return of(System.getProperty("os.name"), System.getProperty("os.arch"));
    }

    /** By the name that {@code ./package zip --for} takes, such as {@code windows-x64}. */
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

    /** A pattern of the processors whose Java may run the program here. On Windows the console needs that of x64. */
    String processorNames() {
        return system == OperatingSystem.WINDOWS ? processor.names + "|" + Processor.X64.names : processor.names;
    }

    /** Whether a library of this path in a jar may be loaded here. */
    boolean loads(String path) {
        List<String> words = Arrays.asList(path.toLowerCase(Locale.ROOT).split("[/.]"));
        return words.getLast().matches(system.endings)
                && words.stream().anyMatch(word -> word.matches(".*(" + system.names + ").*"))
                && words.stream().anyMatch(word -> word.matches(".*(" + processorNames() + ")"));
    }
}
