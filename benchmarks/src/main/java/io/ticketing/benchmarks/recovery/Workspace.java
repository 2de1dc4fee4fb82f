package io.ticketing.benchmarks.recovery;

import io.ticketing.app.drills.cluster.DataRemoval;
import io.ticketing.app.operations.platform.process.CleanupGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A temporary directory and the processes that work in it. All of them are gone after {@link #close}, and also if this
 * program ends in any other way. This class is thread-safe.
 */
final class Workspace implements AutoCloseable {
    private final Path directory;
    private final CleanupGuard guard;
    private final List<Process> processes = new ArrayList<>();
    private boolean isClosed;

    /** The system's temporary directory is not used, because it is often in memory, where a sync is free. */
    Workspace() throws IOException {
        directory = Files.createTempDirectory(Path.of("target"), "recovery-").toAbsolutePath();
        guard = CleanupGuard.start(Optional.of(directory));
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    Path directory() {
        return directory;
    }

    synchronized Process start(ProcessBuilder program) throws IOException {
        if (isClosed) {
            throw new IOException("The benchmark is stopping.");
        }
        Process started = program.start();
        processes.add(started);
        guard.watch(started);
        return started;
    }

    /** Kills the process with SIGKILL, together with any helpers of its launcher, and waits until it has ended. */
    static void kill(Process process) {
        List<ProcessHandle> helpers = process.isAlive() ? process.descendants().toList() : List.of();
        process.toHandle().destroyForcibly();
        helpers.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        processes.reversed().forEach(Workspace::kill);
        try {
            DataRemoval.deleteRecursively(directory);
        } catch (IOException left) {
            System.err.println("bench: cannot delete " + directory + ": " + left);
        }
        guard.close();
    }
}
