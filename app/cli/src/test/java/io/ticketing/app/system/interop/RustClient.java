package io.ticketing.app.system.interop;

import java.io.IOException;
import java.nio.file.Path;

/** Builds a small program that uses the published crates 0.4.0 and 0.3.0. */
public final class RustClient {
    private static final Path PROJECT = Path.of("../..", "resources", "demo", "rust");
    private static final Path TARGET = Path.of("target", "rust-client").toAbsolutePath();

    /** The path of the built executable. */
    public static final String PROGRAM =
            TARGET.resolve("debug").resolve("contend").toString();

    private RustClient() {}

    /**
     * Builds the program without optimizations, which would take longer than they save. If that fails, the test is
     * skipped.
     */
    static void build() throws InterruptedException, IOException {
        Run build = Run.of(
                400,
                "cargo",
                "build",
                "--quiet",
                "--locked",
                "--config=profile.dev.debug=false",
                "--config=profile.dev.incremental=false",
                "--manifest-path",
                PROJECT.resolve("Cargo.toml").toString(),
                "--target-dir",
                TARGET.toString());
        Run.needs(build, "cargo and the crate ticketing 0.4.0");
    }
}
