package io.ticketing.app.console.views.learn;

import io.ticketing.app.operations.state.RequestEntry.Frame;
import io.ticketing.protocol.MatrixRow;
import java.util.List;

/**
 * The explanation of one request and its outcome, as text and as bytes in both protocol versions.
 *
 * @param request the request as text, or a note that it is unknown
 * @param reply the reply as text, or a note that there is none yet
 * @param frames the protocol frames of both versions, requests before replies; the client's own version comes first
 * @param hasRequestIds whether the request ids of protocol 0.4 are the connection's real ones; otherwise they are
 *     unknown
 */
record Exchange(
        MatrixRow row,
        String title,
        String request,
        String before,
        String after,
        String reply,
        List<Frame> frames,
        boolean hasRequestIds) {
    /** Returns a copy whose title begins with the client. */
    Exchange by(String client) {
        return new Exchange(row, client + ", " + title, request, before, after, reply, frames, hasRequestIds);
    }
}
