package io.ticketing.benchmarks.recovery;

import io.ticketing.app.drills.cluster.DataRemoval;
import io.ticketing.app.operations.platform.process.CleanupGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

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
        directory = Path.of("target", "recovery-" + UUID.randomUUID()).toAbsolutePath();
        // The guard comes before the directory, so that a signal cannot arrive between the two and leave it behind.
        guard = CleanupGuard.start(Optional.of(directory));
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
        synchronized (this) {
            checkOpen();
            Files.createDirectory(directory);
        }
    }

    private void checkOpen() throws IOException {
        if (isClosed) {
            throw new IOException("The benchmark is stopping.");
        }
    }

    Path directory() {
        return directory;
    }

    synchronized Process start(ProcessBuilder program) throws IOException {
        checkOpen();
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
