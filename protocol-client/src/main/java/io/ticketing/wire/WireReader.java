package io.ticketing.wire;

import io.netty.buffer.ByteBuf;
import java.util.List;

/** A decoder that also works outside a Netty pipeline, for callers that need to know where each frame ends. */
public interface WireReader {
    /**
     * Reads at most one frame from a buffer that is not empty, and adds its message to {@code out}. It reads nothing if
     * the frame is incomplete, and adds nothing for bytes that it skips.
     *
     * @throws ProtocolException if the frame is invalid and the wire has no message for that case
     */
    void readNext(ByteBuf in, List<Object> out);
}
