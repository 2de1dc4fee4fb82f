package io.ticketing.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads how much memory a process uses. */
public final class ProcessMemory {
    private ProcessMemory() {}

    /** Formats a memory field of a process's status, such as {@code VmRSS}. Only Linux reports these. */
    public static String of(long pid, String field) throws IOException {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        return (Files.exists(status) ? Files.readAllLines(status) : List.<String>of())
                .stream()
                        .filter(line -> line.startsWith(field))
                        .map(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1_024 + " MiB")
                        .findFirst()
                        .orElse("unknown");
    }
}
