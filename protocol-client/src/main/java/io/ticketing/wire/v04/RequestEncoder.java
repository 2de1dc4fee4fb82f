package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.RequestType;

/** Requests to bytes, for a client. Values out of range are the caller's mistake and are cut off. */
public final class RequestEncoder {
    private RequestEncoder() {}

    /** Writes {@code A} or {@code S}. */
    public static void encode(Acquire acquire, ByteBuf out) {
        RequestType type = acquire.keys().isSingle() ? RequestType.ACQUIRE : RequestType.ACQUIRE_SET;
        out.writeByte(type.opcode());
        out.writeShort(type.fixedBytes() + KeyRecords.length(acquire.keys()));
        out.writeLong(acquire.requestId());
        out.writeByte(acquire.waitSeconds());
        out.writeByte(acquire.leaseSeconds());
        KeyRecords.write(acquire.keys(), out);
    }

    /** Writes {@code R} or {@code G}. */
    public static void encode(Release release, ByteBuf out) {
        RequestType type = release.keys().isSingle() ? RequestType.RELEASE : RequestType.RELEASE_SET;
        out.writeByte(type.opcode());
        out.writeShort(type.fixedBytes() + KeyRecords.length(release.keys()));
        out.writeLong(release.requestId());
        out.writeLong(release.fencingToken());
        KeyRecords.write(release.keys(), out);
    }
}
