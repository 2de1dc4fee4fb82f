package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.recording.Block;
import io.ticketing.recording.Format1Converter;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one segment of the history piece by piece, in a format that an observer understands. If the segment's format is too new for
 * the observer, it is converted one block at a time. Use it only on the history's thread.
 */
public final class SegmentReader {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentReader.class);

    private final HistoryStore history;
    private final long startNanos;
    private final long size;
    private boolean isConverted;
    private ByteString converted = ByteString.EMPTY;
    private int offset;

    /**
     * Opens a segment that {@link HistoryStore#select} has chosen.
     *
     * @param size the segment's size in bytes when it was chosen
     * @param newestFormat the newest format that the observer reads; 0 for an observer of version 0.1.0, which reads format 1
     */
    public SegmentReader(HistoryStore history, long startNanos, long size, int newestFormat) {
        this.history = history;
        this.startNanos = startNanos;
        this.size = size;
        if (newestFormat == 0 || newestFormat == RecordingFormat.V1.version()) {
            convertHeader();
        }
    }

    /**
     * Converts the segment's header to recording format 1, and turns on the conversion of its blocks. A segment without
     * an intact header of format 2 is sent unchanged, and the observer shows a period that it cannot read as missing.
     */
    private void convertHeader() {
        ByteString stored = read(RecordingHeader.BYTES);
        offset = 0;
        if (stored.size() < RecordingHeader.BYTES) {
            return;
        }
        ByteBuffer fields = stored.asReadOnlyByteBuffer().slice().position(Long.BYTES + Integer.BYTES);
        RecordingHeader header = new RecordingHeader(fields.getLong(), fields.getLong());
        isConverted = stored.equals(ByteString.copyFrom(RecordingFormat.V2.encode(header)));
        if (isConverted) {
            converted = ByteString.copyFrom(RecordingFormat.V1.encode(header));
            offset = RecordingHeader.BYTES;
        }
    }

    /** Returns the next bytes, or none at the segment's end or if the segment has been deleted meanwhile. */
    public ByteString next(int maxBytes) {
        if (!isConverted) {
            return read(maxBytes);
        }
        if (converted.isEmpty()) {
            converted = convertNextBlock();
        }
        ByteString piece = converted.substring(0, Math.min(maxBytes, converted.size()));
        converted = converted.substring(piece.size());
        return piece;
    }

    /**
     * Reads the next block and converts it to recording format 1. Returns no bytes if the block is damaged, which ends
     * the segment early; the observer then shows the rest of that period as missing.
     */
    private ByteString convertNextBlock() {
        ByteBuffer head = read(Block.HEAD_BYTES).asReadOnlyByteBuffer();
        if (head.remaining() < Block.HEAD_BYTES || head.getLong() != Block.MARK) {
            return ByteString.EMPTY;
        }
        try {
            byte[] body =
                    read(Math.clamp(head.getInt(), 0, Block.MAX_BODY_BYTES)).toByteArray();
            return Block.checksum(ByteBuffer.wrap(body)) != head.getInt()
                    ? ByteString.EMPTY
                    : ByteString.copyFrom(Format1Converter.convert(body));
        } catch (IOException | OutOfMemoryError failed) {
            LOG.warn("A part of the history could not be converted for an older observer, and is left out.", failed);
            return ByteString.EMPTY;
        }
    }

    private ByteString read(int maxBytes) {
        ByteString bytes = history.read(startNanos, offset, (int) Math.min(maxBytes, size - offset));
        offset += bytes.size();
        return bytes;
    }
}
