package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.RequestType;

/**
 * Encodes the requests of wire protocol 0.4 for a client. The caller must check the ranges, because values that are too
 * large are truncated.
 */
public final class RequestEncoder {
    private RequestEncoder() {}

    /** Writes an acquire request: {@code A} for one key, or {@code S} for a set. */
    public static void encode(Acquire acquire, ByteBuf out) {
        RequestType type = acquire.keys().isSingle() ? RequestType.ACQUIRE : RequestType.ACQUIRE_SET;
        out.writeByte(type.opcode());
        out.writeShort(type.fixedBytes() + KeyRecords.length(acquire.keys()));
        out.writeLong(acquire.requestId());
        out.writeByte(acquire.waitSeconds());
        out.writeByte(acquire.leaseSeconds());
        KeyRecords.write(acquire.keys(), out);
    }

    /** Writes a release request: {@code R} for one key, or {@code G} for a set. */
    public static void encode(Release release, ByteBuf out) {
        RequestType type = release.keys().isSingle() ? RequestType.RELEASE : RequestType.RELEASE_SET;
        out.writeByte(type.opcode());
        out.writeShort(type.fixedBytes() + KeyRecords.length(release.keys()));
        out.writeLong(release.requestId());
        out.writeLong(release.fencingToken());
        KeyRecords.write(release.keys(), out);
    }
}
