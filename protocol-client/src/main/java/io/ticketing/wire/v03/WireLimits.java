package io.ticketing.wire.v03;

/** The limits of wire protocol 0.3. See {@code docs/wire.md}. */
public final class WireLimits {
    /** The maximum length of a handshake line, in bytes including its LF. */
    public static final int MAX_HANDSHAKE_LINE_BYTES = 192;
    /** The maximum length of a reply's text that clients accept, in bytes without its LF. */
    public static final int MAX_REPLY_TEXT_BYTES = 192;
    /** The maximum wait and the maximum lease, which are sent as unsigned 16-bit numbers of seconds. */
    public static final int MAX_SECONDS = 65_535;

    private WireLimits() {}
}
