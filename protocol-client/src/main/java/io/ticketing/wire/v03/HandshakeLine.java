package io.ticketing.wire.v03;

import java.nio.charset.StandardCharsets;

/**
 * One line of the handshake, without its LF.
 *
 * @param bytes the line's bytes, which are not copied and must not be changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record HandshakeLine(byte[] bytes) {
    /** Returns the line as text, for messages. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
