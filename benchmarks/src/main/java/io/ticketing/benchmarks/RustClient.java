package io.ticketing.benchmarks;

import java.nio.file.Path;
import java.util.List;

/** The program in {@code resources/demo/rust}, which uses the published crates. {@code ./bench} builds it with cargo. */
public final class RustClient {
    private static final Path PROGRAM =
            Path.of("target", "rust", "release", "contend").toAbsolutePath();

    private RustClient() {}

    public static ProcessBuilder with(String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(PROGRAM.toString());
        builder.command().addAll(List.of(arguments));
        return builder;
    }
}
