package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import java.io.IOException;

/**
 * A period of the history. It begins with all keys, so it is a valid recording by itself.
 *
 * @param bytes the contents of the segment's file, including the header
 */
record Segment(RecordingHeader header, ByteString bytes) {
    long startNanos() {
        return header.startNanos();
    }

    Segment with(SignalBlock block) throws IOException {
        return new Segment(header, bytes.concat(ByteString.copyFrom(RecordingFormat.CURRENT.encode(block))));
    }

    /**
     * Returns a copy that is stored in a few large pieces. With one piece per small block, a segment takes a third more
     * heap than the limit accounts for.
     */
    Segment compacted() throws IOException {
        return new Segment(header, ByteString.readFrom(bytes.newInput()));
    }
}
