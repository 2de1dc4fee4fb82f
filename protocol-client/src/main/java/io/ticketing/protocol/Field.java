package io.ticketing.protocol;

/**
 * The fields that make up the frames in both versions of the wire protocol. Numbers are unsigned and big-endian. See
 * {@code docs/wire.md}.
 */
public enum Field {
    OPCODE(1),
    /** The length of the frame's body on wire protocol 0.4. */
    LENGTH(2),
    REQUEST_ID(8),
    WAIT(2),
    LEASE(2),
    SHORT_WAIT(1),
    SHORT_LEASE(1),
    OWNER(8),
    TOKEN(8),
    KEY(0),
    /** The line feed that ends a frame on wire protocol 0.3. */
    LF(1),
    SLOT(1),
    CODE(1),
    /** The rest of the frame, which is a text or the keys of a request for several keys. */
    REST(0);

    private final int bytes;

    Field(int bytes) {
        this.bytes = bytes;
    }

    /** Returns the field's length in bytes, or 0 for a variable field that takes the remaining bytes. */
    public int bytes() {
        return bytes;
    }
}
