package io.ticketing.server.past;

import com.google.protobuf.ByteString;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one segment of the history piece by piece, in a format that an observer understands. If the segment's format is too new for
 * the observer, it is converted one block at a time. Use it only on the history's thread.
 */
public final class SegmentReader {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentReader.class);

    private final ServerPast past;
    private final long startNanos;
    private final long size;
    private Optional<Conversion> conversion = Optional.empty();
    private ByteString converted = ByteString.EMPTY;
    private int offset;

    private record Conversion(RecordingFormat from, RecordingFormat to) {}

    /**
     * Opens a segment that {@link ServerPast#select} has chosen.
     *
     * @param size the segment's size in bytes when it was chosen
     * @param newestFormat the newest format that the observer reads; 0 for an observer of version 0.1.0, which reads format 1
     */
    public SegmentReader(ServerPast past, long startNanos, long size, int newestFormat) {
        this.past = past;
        this.startNanos = startNanos;
        this.size = size;
        RecordingFormat.of(newestFormat == 0 ? 1 : newestFormat).ifPresent(this::convertIfNewerThan);
    }

    /** Leaves a segment with an unknown or damaged header as it is, so that the observer reports it as a gap. */
    private void convertIfNewerThan(RecordingFormat wanted) {
        ByteString stored = read(RecordingHeader.BYTES);
        offset = 0;
        if (stored.size() < RecordingHeader.BYTES) {
            return;
        }
        ByteBuffer fields = stored.asReadOnlyByteBuffer().slice().position(Long.BYTES);
        Optional<RecordingFormat> format = RecordingFormat.of(fields.getInt());
        RecordingHeader header = new RecordingHeader(fields.getLong(), fields.getLong());
        conversion = format.filter(from -> from.version() > wanted.version())
                .filter(from -> stored.equals(ByteString.copyFrom(from.encode(header))))
                .map(from -> new Conversion(from, wanted));
        if (conversion.isPresent()) {
            converted = ByteString.copyFrom(wanted.encode(header));
            offset = RecordingHeader.BYTES;
        }
    }

    /** Returns the next bytes, or none at the segment's end or if the segment has been deleted meanwhile. */
    public ByteString next(int maxBytes) {
        if (conversion.isEmpty()) {
            return read(maxBytes);
        }
        if (converted.isEmpty()) {
            converted = convertNextBlock(conversion.get());
        }
        ByteString piece = converted.substring(0, Math.min(maxBytes, converted.size()));
        converted = converted.substring(piece.size());
        return piece;
    }

    /** Returns nothing at a damaged block. That ends the segment early, which the observer shows as a gap. */
    private ByteString convertNextBlock(Conversion formats) {
        ByteBuffer head = read(Block.HEAD_BYTES).asReadOnlyByteBuffer();
        if (head.remaining() < Block.HEAD_BYTES || head.getLong() != Block.MARK) {
            return ByteString.EMPTY;
        }
        try {
            byte[] body =
                    read(Math.clamp(head.getInt(), 0, Block.MAX_BODY_BYTES)).toByteArray();
            return Block.checksum(ByteBuffer.wrap(body)) != head.getInt()
                    ? ByteString.EMPTY
                    : ByteString.copyFrom(formats.to().encode(formats.from().decode(body, 0, ProblemDecoder.VERBATIM)));
        } catch (IOException | OutOfMemoryError failed) {
            LOG.warn("A part of the history could not be converted for an older observer, and is left out.", failed);
            return ByteString.EMPTY;
        }
    }

    private ByteString read(int maxBytes) {
        ByteString bytes = past.read(startNanos, offset, (int) Math.min(maxBytes, size - offset));
        offset += bytes.size();
        return bytes;
    }
}
