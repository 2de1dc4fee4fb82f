package io.ticketing.recording;

import io.ticketing.problem.ProblemDecoder;
import io.ticketing.problem.ProblemException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** The versions of the recording file format, which {@code docs/going-back.md} describes. All methods are thread-safe. */
public enum RecordingFormat {
    /** The format of version 0.1.0, whose entries have a fixed layout. It is only read. */
    V1(1),

    /** The format whose entries are protobuf messages, so that a new field needs no new version. */
    V2(2);

    /** The format of new recordings. */
    public static final RecordingFormat CURRENT = V2;

    private final int version;

    RecordingFormat(int version) {
        this.version = version;
    }

    /** Returns the format with this number in its file header, or empty if this release does not know it. */
    public static Optional<RecordingFormat> of(int version) {
        return Arrays.stream(values())
                .filter(format -> format.version == version)
                .findFirst();
    }

    /** Returns the number that the file header has for this format. */
    public int version() {
        return version;
    }

    /** Returns the first bytes of a new recording. */
    public static byte[] encode(RecordingHeader header) {
        return header.bytes(CURRENT.version);
    }

    /** Returns the block as a new recording stores it, including its marker bytes, length and checksum. */
    public static byte[] encode(SignalBlock block) throws IOException {
        return EntryWriter.write(block);
    }

    /**
     * Reads the body of a block, whose checksum the caller has verified.
     *
     * @param shiftNanos is added to all monotonic instants
     * @param problems restores the errors that the entries store
     * @throws ProblemException if the entries inflate to more than 4,096 MiB
     * @throws IOException if the body is malformed
     */
    public SignalBlock decode(byte[] body, long shiftNanos, ProblemDecoder problems) throws IOException {
        return switch (this) {
            case V1 -> SignalIn.read(body, shiftNanos, problems);
            case V2 -> EntryReader.read(body, shiftNanos, problems);
        };
    }
}
