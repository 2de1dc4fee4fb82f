package io.ticketing.wire.v04;

/**
 * One message of the wire protocol 0.4 handshake.
 *
 * @param bytes the message's bytes, which are not copied and must not be changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record HandshakeBytes(byte[] bytes) {}
