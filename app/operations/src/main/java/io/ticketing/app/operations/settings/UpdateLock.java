package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.file.FileLinks;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A lock file that lets several consoles update one file, one at a time. */
public final class UpdateLock {
    private static final int LOCK_TRIES = 500;
    private static final long LOCK_PAUSE_MILLIS = 20;

    private UpdateLock() {}

    /** An action that reads a file and writes it back. */
    @FunctionalInterface
    public interface Update<T> {
        T run() throws IOException;
    }

    /**
     * Runs an update while no other process or thread updates this file. Calls must not be nested. The method is
     * synchronized because a file lock belongs to the whole process.
     *
     * @throws IOException if the update throws it, or if another process holds the lock for about 10 s
     */
    public static synchronized <T> T locked(Path path, Update<T> update) throws IOException {
        Files.createDirectories(path.toAbsolutePath().getParent());
        try (FileChannel channel = open(path)) {
            for (int tries = 0; !tryLock(channel); tries++) {
                if (tries == LOCK_TRIES) {
                    throw new ProblemException(AppProblem.of("settings.locked"));
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOCK_PAUSE_MILLIS));
            }
            return update.run();
        }
    }

    private static FileChannel open(Path path) throws IOException {
        try {
            return FileLinks.openLockOf(path);
        } catch (AccessDeniedException forbidden) {
            Path lock = FileLinks.lockOf(path);
            throw Files.exists(lock) ? new ProblemException(AppProblem.of("settings.lock.forbidden", lock)) : forbidden;
        }
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return channel.tryLock() != null;
        } catch (IOException _) {
            // Some network file systems do not support locks. A rare collision is better than never being able to save.
            return true;
        }
    }
}
