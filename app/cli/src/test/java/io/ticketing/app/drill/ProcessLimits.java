package io.ticketing.app.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What the operating system lets a process have, changed while it runs. Needs {@code prlimit}, which Linux has, and no rights; where it is
 * missing the test is skipped and says so.
 */
final class ProcessLimits {
    private ProcessLimits() {}

    /** Its files may not grow, not by one byte, as on a full disk. */
    static void fillDisk(long processId) throws IOException, InterruptedException {
        set(processId, "--fsize=1:");
    }

    /** Its files may grow again. */
    static void makeRoomOnDisk(long processId) throws IOException, InterruptedException {
        set(processId, "--fsize=unlimited:");
    }

    /** It gets no more file handles than it has. */
    static void takeFreeHandles(long processId) throws IOException, InterruptedException {
        set(processId, "--nofile=3:");
    }

    /** It gets as many as it may ask for. */
    static void giveHandles(long processId) throws IOException, InterruptedException {
        set(processId, "--nofile=4096:");
    }

    /** Does nothing to a process that has ended. */
    private static void set(long processId, String limit) throws IOException, InterruptedException {
        Process limiting;
        try {
            limiting = new ProcessBuilder("prlimit", "--pid", Long.toString(processId), limit)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException missing) {
            System.out.println("Skipped, since a process cannot be limited here: " + missing.getMessage());
            abort("There is no prlimit here.");
            return;
        }
        String said = new String(limiting.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (limiting.waitFor() != 0) {
            assertThat(ProcessHandle.of(processId)).as(said).isEmpty();
        }
    }
}
