package io.ticketing.server.past;

import com.google.protobuf.ByteString;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import java.io.IOException;

/**
 * A stretch of the past that is a recording by itself: it begins with all keys.
 *
 * @param bytes as in its file, the header too
 */
record Segment(RecordingHeader header, ByteString bytes) {
    long startNanos() {
        return header.startNanos();
    }

    Segment with(SignalBlock block) throws IOException {
        return new Segment(header, bytes.concat(ByteString.copyFrom(RecordingFormat.CURRENT.encode(block))));
    }

    /** The same in a few large pieces: a piece for each small block takes a third more heap than the limit counts. */
    Segment compacted() throws IOException {
        return new Segment(header, ByteString.readFrom(bytes.newInput()));
    }
}
