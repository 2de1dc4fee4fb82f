package io.ticketing.protocol;

/** What the frames of both wires are made of. Numbers are unsigned and big-endian. Source: {@code docs/wire.md}. */
public enum Field {
    OPCODE(1),
    /** Of the body, on wire 0.4. */
    LENGTH(2),
    REQUEST_ID(8),
    WAIT(2),
    LEASE(2),
    SHORT_WAIT(1),
    SHORT_LEASE(1),
    OWNER(8),
    TOKEN(8),
    KEY(0),
    /** Ends a frame of wire 0.3. */
    LF(1),
    SLOT(1),
    CODE(1),
    /** Whatever else follows: a text, or the records of a key set. */
    REST(0);

    private final int bytes;

    Field(int bytes) {
        this.bytes = bytes;
    }

    /** Its length; 0 for a field that takes what the others leave. */
    public int bytes() {
        return bytes;
    }
}
