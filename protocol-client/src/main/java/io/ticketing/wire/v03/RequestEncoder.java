package io.ticketing.wire.v03;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Key;
import io.ticketing.wire.v03.request.Acquire;
import io.ticketing.wire.v03.request.Release;
import io.ticketing.wire.v03.request.RequestType;

/** Encodes the requests of wire protocol 0.3 for a client. */
public final class RequestEncoder {
    private RequestEncoder() {}

    /** Writes an acquire request ({@code A}). */
    public static void encode(Acquire acquire, ByteBuf out) {
        out.writeByte(RequestType.ACQUIRE.opcode());
        out.writeShort(acquire.waitSeconds());
        out.writeShort(acquire.leaseSeconds());
        out.writeLong(acquire.owner());
        writeKey(acquire.key(), out);
    }

    /** Writes a release request ({@code R}). */
    public static void encode(Release release, ByteBuf out) {
        out.writeByte(RequestType.RELEASE.opcode());
        out.writeLong(release.fencingToken());
        writeKey(release.key(), out);
    }

    /** Writes a keep-alive, which is a single LF. */
    public static void encodeKeepAlive(ByteBuf out) {
        out.writeByte('\n');
    }

    private static void writeKey(Key key, ByteBuf out) {
        key.writeTo(out::writeBytes);
        out.writeByte('\n');
    }
}
