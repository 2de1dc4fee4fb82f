package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The journal's file. Each line is one block: the Base64 of a checksum and an entry. Because no block contains a line
 * break, a reader finds the next block after any damage, and never takes a sender's text for one. See docs/journal.md.
 */
final class JournalFormat {
    /** The version is in the file's name, where no damage can reach it. */
    static final int VERSION = 1;

    private static final int MAX_LINE_BYTES = 2 * JournalRules.MAX_ENTRY_BYTES;
    private static final int BUFFER_BYTES = 64 * 1024;

    private JournalFormat() {}

    /** Returns about how large a file with these entries is. */
    static long sizeOf(int entries, long encodedBytes) {
        return (encodedBytes + entries * (Integer.BYTES + 3L)) * 4 / 3;
    }

    /** Writes a block. It begins with its line break, so that it never continues a block that a crash has cut off. */
    static void write(ByteString entry, OutputStream out) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(Integer.BYTES + entry.size());
        entry.copyTo(block.putInt(checksum(entry.asReadOnlyByteBuffer())));
        out.write('\n');
        out.write(Base64.getEncoder().encode(block.array()));
    }

    /** Passes on the entries of the intact blocks, and returns the number of damaged ones. */
    static int read(InputStream in, Consumer<JournalEntry> entries) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        byte[] buffer = new byte[BUFFER_BYTES];
        int damaged = 0;
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            int start = 0;
            for (int at = 0; at < count; at++) {
                if (buffer[at] == '\n') {
                    extend(line, buffer, start, at);
                    damaged += finish(line, entries) ? 0 : 1;
                    start = at + 1;
                }
            }
            extend(line, buffer, start, count);
        }
        return damaged + (finish(line, entries) ? 0 : 1);
    }

    private static void extend(ByteArrayOutputStream line, byte[] buffer, int from, int to) {
        line.write(buffer, from, Math.min(to - from, MAX_LINE_BYTES - line.size()));
    }

    /** Passes on the line's entry and empties the line. Returns false if the line is damaged. */
    private static boolean finish(ByteArrayOutputStream line, Consumer<JournalEntry> entries) {
        if (line.size() == 0) {
            return true;
        }
        Optional<JournalEntry> entry = decode(line.toByteArray());
        line.reset();
        entry.ifPresent(entries);
        return entry.isPresent();
    }

    private static Optional<JournalEntry> decode(byte[] line) {
        try {
            ByteBuffer block = ByteBuffer.wrap(Base64.getDecoder().decode(line));
            return block.remaining() > Integer.BYTES && block.getInt() == checksum(block.slice())
                    ? Optional.of(JournalEntry.parseFrom(block))
                    : Optional.empty();
        } catch (IllegalArgumentException | InvalidProtocolBufferException damaged) {
            return Optional.empty();
        }
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
