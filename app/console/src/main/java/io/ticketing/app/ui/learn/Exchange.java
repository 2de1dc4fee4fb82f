package io.ticketing.app.ui.learn;

import io.ticketing.app.state.RequestEntry.Frame;
import io.ticketing.protocol.MatrixRow;
import java.util.List;

/**
 * One outcome as it is explained: in words, and in bytes on both wires.
 *
 * @param request may say that it is not known
 * @param reply in words; says so when there is none yet
 * @param frames of both wires, requests before replies
 * @param idsTold whether the request ids of wire 0.4 are those of the connection, rather than unknown
 */
record Exchange(
        MatrixRow row,
        String title,
        String request,
        String before,
        String after,
        String reply,
        List<Frame> frames,
        boolean idsTold) {}
