package io.ticketing.app.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Changes the resource limits of a running process. It needs Linux's {@code prlimit}, but no special rights. Without
 * {@code prlimit} the test is skipped with that reason.
 */
final class ProcessLimits {
    private ProcessLimits() {}

    /** Prevents the process's files from growing, as on a full disk. */
    static void fillDisk(long processId) throws IOException, InterruptedException {
        set(processId, "--fsize=1:");
    }

    /** Lets the process's files grow again. */
    static void makeRoomOnDisk(long processId) throws IOException, InterruptedException {
        set(processId, "--fsize=unlimited:");
    }

    /** Prevents the process from opening more file handles. */
    static void takeFreeHandles(long processId) throws IOException, InterruptedException {
        set(processId, "--nofile=3:");
    }

    /** Lets the process open file handles again. */
    static void restoreHandleLimit(long processId) throws IOException, InterruptedException {
        set(processId, "--nofile=4096:");
    }

    /** Sets a limit. It does nothing if the process has exited. */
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
