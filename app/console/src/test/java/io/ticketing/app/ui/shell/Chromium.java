package io.ticketing.app.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.condition.OS;

/** Runs Debian's Chromium headless and without network access. */
final class Chromium {
    private static final String INSTALL =
            "command -v chromium || { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends chromium; }";

    private final Path scratch;

    /** Installs Chromium if it is missing, and skips the test if that is not possible. */
    Chromium(Path scratch) throws Exception {
        this.scratch = scratch;
        boolean isThere = OS.LINUX.isCurrentOs() && run("sh", "-c", INSTALL) == 0;
        String reason = "Skipped: there is no chromium, and it could not be installed. On Debian: apt install chromium";
        if (!isThere) {
            System.out.println(reason);
        }
        assumeTrue(isThere, reason);
    }

    /**
     * Returns the DOM that the browser built from the page, and saves a screenshot of the given height in
     * target/screenshots.
     */
    String open(Path page, String pictureName, int height) throws Exception {
        Path picture = Files.createDirectories(Path.of("target", "screenshots"))
                .resolve(pictureName + ".png")
                .toAbsolutePath();
        // Chromium's sandbox does not start as root, and containers run the tests as root.
        int exit = run(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--disable-gpu",
                "--disable-background-networking",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND",
                "--user-data-dir=" + scratch.resolve("profile"),
                "--window-size=1280," + height,
                "--screenshot=" + picture,
                "--dump-dom",
                page.toUri().toString());
        assertThat(exit).as(Files.readString(scratch.resolve("err"))).isZero();
        return Files.readString(scratch.resolve("out"));
    }

    private int run(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .redirectOutput(scratch.resolve("out").toFile())
                .redirectError(scratch.resolve("err").toFile())
                .start();
        try {
            assertThat(process.waitFor(10, TimeUnit.MINUTES))
                    .as("%s ends", command[0])
                    .isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }
}
