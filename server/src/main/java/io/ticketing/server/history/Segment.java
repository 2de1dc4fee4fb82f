package io.ticketing.server.history;

import com.google.protobuf.ByteString;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalBlock;
import java.io.IOException;

/**
 * The recorded data for one period of a server's history. It begins with the state of all keys, so it can be replayed
 * without earlier segments.
 *
 * @param bytes the contents of the segment's file, including the header
 */
record Segment(RecordingHeader header, ByteString bytes) {
    long startNanos() {
        return header.startNanos();
    }

    Segment with(SignalBlock block) throws IOException {
        return new Segment(header, bytes.concat(ByteString.copyFrom(RecordingFormat.encode(block))));
    }

    /**
     * Returns a copy whose bytes are in a few large arrays. With one array for each small appended block, a segment
     * takes a third more heap than the memory limit accounts for.
     */
    Segment compacted() throws IOException {
        return new Segment(header, ByteString.readFrom(bytes.newInput()));
    }
}
