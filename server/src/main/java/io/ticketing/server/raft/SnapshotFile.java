package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.NewerFormat;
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
 * A snapshot on the disk.
 *
 * @param index of the last entry that is in it
 */
record SnapshotFile(Path path, long index) {
    /** By its name; empty if it is another kind of file. */
    static Optional<SnapshotFile> of(Path path) {
        Matcher name = SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(String.valueOf(path.getFileName()));
        return name.matches() ? Optional.of(new SnapshotFile(path, Long.parseLong(name.group(2)))) : Optional.empty();
    }

    /**
     * What is in it.
     *
     * @param nowNanos taken for the instant of every grant
     * @throws DamagedData if it is not what was written
     */
    Replica.Copy read(long nowNanos) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            return SnapshotCodec.read(in, nowNanos);
        } catch (NewerFormat | FileSystemException noDamage) {
            throw noDamage;
        } catch (EOFException cut) {
            throw new DamagedData(path, "is damaged: it ends too early");
        } catch (IOException | RuntimeException unreadable) {
            throw new DamagedData(path, "cannot be read (" + unreadable.getMessage() + ")");
        }
    }

    /** Makes it last through a power cut. */
    void flush() throws IOException {
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.force(true);
        }
        WholeFile.flushDirectory(path.resolveSibling("."));
        WholeFile.flushDirectory(path.resolveSibling(".."));
    }

    /** Reads it for its own checksum. The digest beside it is for others, and is made anew where it is missing or wrong. */
    void check() throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            if (!SnapshotCodec.isSound(in)) {
                // For the words: damaged, and how, or of a newer release.
                var _ = read(0);
            }
        }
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
