package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.NewerFormatException;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SnapshotCodec;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot file.
 *
 * @param index the index of the last log entry that the snapshot includes
 */
record SnapshotFile(Path path, long index) {
    /** Parses the file name. Returns empty if the file is not a snapshot. */
    static Optional<SnapshotFile> of(Path path) {
        Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(path.getFileName()));
        return name.matches() ? Optional.of(new SnapshotFile(path, Long.parseLong(name.group(2)))) : Optional.empty();
    }

    /**
     * Reads the snapshot.
     *
     * @param nowNanos the time to assume for every grant
     * @throws CorruptDataException if the file is corrupt
     */
    Replica.Copy read(long nowNanos) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return SnapshotCodec.read(in, nowNanos);
        } catch (NewerFormatException | FileSystemException noDamage) {
            throw noDamage;
        } catch (EOFException cut) {
            throw new CorruptDataException(path, "is damaged: it ends too early");
        } catch (IOException | RuntimeException unreadable) {
            throw new CorruptDataException(path, "cannot be read (" + unreadable.getMessage() + ")");
        }
    }

    /** Flushes the file and its directories, so that the snapshot survives a power failure. */
    void flush() throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        WholeFile.flushDirectory(path.resolveSibling("."));
        WholeFile.flushDirectory(path.resolveSibling(".."));
    }

    /** Verifies the checksum inside the snapshot. */
    void check() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            if (!SnapshotCodec.isValid(in)) {
                // Reading the file throws the specific error: the kind of damage, or a newer format.
                var _ = read(0);
            }
        }
    }

    /** Rewrites the separate MD5 file, which is only for Ratis, if it is missing or wrong. */
    void repairDigest() throws IOException {
        MD5Hash digest = MD5FileUtil.computeMd5ForFile(path.toFile());
        if (!digest.equals(storedDigest())) {
            MD5FileUtil.saveMD5File(path.toFile(), digest);
        }
    }

    private @Nullable MD5Hash storedDigest() {
        try {
            return MD5FileUtil.readStoredMd5ForFile(path.toFile());
        } catch (IOException unreadable) {
            return null;
        }
    }
}
