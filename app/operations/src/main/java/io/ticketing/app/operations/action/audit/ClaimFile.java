package io.ticketing.app.operations.action.audit;

import io.ticketing.file.FileLinks;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Lets only one console on this machine take over a lock from the audit file. A claim is a lock of the operating system on
 * one byte of an empty file, so it ends with its process, also after a crash. This class is thread-safe.
 */
final class ClaimFile {
    /** The windows of a process share a channel, because closing any channel of a file can end all its locks on that file. */
    private static final Map<Path, ClaimFile> OPEN = new HashMap<>();

    private final Path path;
    private final FileChannel channel;
    private int claims;

    private ClaimFile(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
    }

    /** Claims the request with this id, unless another console has it. It does not wait for that console. */
    static synchronized Optional<AuditLog.Claim> claim(Path auditFile, String requestId) {
        try {
            Path path = FileLinks.lockOf(auditFile);
            ClaimFile file = OPEN.get(path);
            if (file == null) {
                file = new ClaimFile(path, FileLinks.openLockOf(auditFile));
                OPEN.put(path, file);
            }
            return file.tryClaim(requestId);
        } catch (IOException unsupported) {
            // Some network file systems have no locks. Two consoles with one lock are better than none that can release
            // it.
            return Optional.of(() -> {});
        }
    }

    private Optional<AuditLog.Claim> tryClaim(String requestId) throws IOException {
        try {
            FileLock lock = channel.tryLock(byteOf(requestId), 1, false);
            if (lock == null) {
                return Optional.empty();
            }
            claims++;
            return Optional.of(() -> release(this, lock));
        } catch (OverlappingFileLockException byAnotherWindow) {
            return Optional.empty();
        } finally {
            closeIfUnused();
        }
    }

    private void closeIfUnused() throws IOException {
        if (claims == 0) {
            OPEN.remove(path);
            channel.close();
        }
    }

    private static long byteOf(String requestId) {
        return UUID.nameUUIDFromBytes(requestId.getBytes(StandardCharsets.UTF_8))
                        .getLeastSignificantBits()
                & (-1L >>> 2);
    }

    private static synchronized void release(ClaimFile file, FileLock lock) {
        try {
            file.claims--;
            lock.release();
            file.closeIfUnused();
        } catch (IOException _) {
            // The claim then ends with the process.
        }
    }
}
