package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.server.replica.GrantTimes;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * Stores how long ago the current locks were granted, so that leases do not start over after a restart. The file
 * contains a version, the machine's uptime, the ages and a checksum. A stale, missing or damaged file makes leases
 * expire later, never earlier.
 */
record GrantAgesFile(Path path, LongSupplier nanoTime, Supplier<Uptime> uptime) {
    private static final int VERSION = 1;

    void write(GrantTimes times) throws IOException {
        byte[] ages = times.toAges(nanoTime.getAsLong());
        Uptime then = uptime.get();
        WholeFile.write(path, file -> {
            CheckedOutputStream checked = new CheckedOutputStream(new BufferedOutputStream(file), new CRC32C());
            DataOutputStream out = new DataOutputStream(checked);
            out.writeByte(VERSION);
            out.writeUTF(then.boot());
            out.writeLong(then.nanos());
            out.writeInt(ages.length);
            out.write(ages);
            out.writeLong(checked.getChecksum().getValue());
            out.flush();
        });
    }

    GrantTimes read() {
        try (CheckedInputStream checked = new CheckedInputStream(Files.newInputStream(path), new CRC32C())) {
            DataInputStream in = new DataInputStream(checked);
            int version = in.readUnsignedByte();
            long passedNanos = uptime.get().nanosSince(new Uptime(in.readUTF(), in.readLong()));
            byte[] ages = in.readNBytes(Math.max(0, in.readInt()));
            return version == VERSION && checked.getChecksum().getValue() == in.readLong()
                    ? GrantTimes.ofAges(ByteBuffer.wrap(ages), nanoTime.getAsLong() - passedNanos)
                    : GrantTimes.NONE;
        } catch (IOException missingOrCut) {
            return GrantTimes.NONE;
        }
    }
}
