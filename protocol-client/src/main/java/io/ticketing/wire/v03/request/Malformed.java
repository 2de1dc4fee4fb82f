package io.ticketing.wire.v03.request;

/**
 * Bytes that are not a valid request. The server answers {@code E} with the reason. If it cannot find the end of the
 * invalid frame, it also closes the connection. See {@code docs/wire.md}.
 */
public record Malformed(Reason reason) implements Request {
    /** The ways in which a request can be invalid. */
    public enum Reason {
        /** The key is empty, is over 128 bytes, contains a space or CR, or is not UTF-8. */
        BAD_KEY("bad_key", false),
        /** The lease is 0 seconds. */
        BAD_LEASE("bad_lease", false),
        /** The frame's first byte is not the opcode of a request. */
        BAD_OPCODE("bad_op", true),
        /** No LF follows within the maximum length of a key. */
        TOO_LONG("too_long", true);

        private final String text;
        private final boolean losesFraming;

        Reason(String text, boolean losesFraming) {
            this.text = text;
            this.losesFraming = losesFraming;
        }

        /** Returns the text that follows {@code E} in the reply. */
        public String text() {
            return text;
        }

        /** Returns whether the start of the next frame is unknown, so that the connection must be closed. */
        public boolean losesFraming() {
            return losesFraming;
        }
    }
}
