package io.ticketing.wire.v04;

import io.netty.buffer.ByteBuf;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.ProtocolException;
import io.ticketing.wire.v04.reply.ErrorCode;
import io.ticketing.wire.v04.request.Acquire;
import io.ticketing.wire.v04.request.Malformed;
import io.ticketing.wire.v04.request.Release;
import io.ticketing.wire.v04.request.Request;
import io.ticketing.wire.v04.request.RequestType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Decodes the requests of wire protocol 0.4 for a server. A frame with invalid content becomes {@link Malformed}. An
 * unknown opcode, an invalid length or the request id 0 causes a {@link ProtocolException}. See {@code docs/wire.md}.
 */
public final class RequestDecoder extends FrameDecoder<RequestType> {
    /** Creates a decoder for one connection. */
    public RequestDecoder() {
        super(RequestType.values());
    }

    @Override
    boolean allows(RequestType type, int bodyLength) {
        int keyBytes = bodyLength - type.fixedBytes();
        return switch (type) {
            case ACQUIRE, RELEASE -> keyBytes >= 0 && keyBytes <= Key.MAX_BYTES;
            case ACQUIRE_SET, RELEASE_SET -> keyBytes >= 1 && keyBytes <= WireLimits.MAX_SET_BYTES;
        };
    }

    @Override
    Request read(RequestType type, ByteBuf body) {
        long requestId = readNonZero(body, "request id");
        return switch (type) {
            case ACQUIRE, ACQUIRE_SET -> readAcquire(requestId, body, type == RequestType.ACQUIRE_SET);
            case RELEASE, RELEASE_SET -> readRelease(requestId, body, type == RequestType.RELEASE_SET);
        };
    }

    private static Request readAcquire(long requestId, ByteBuf body, boolean isSet) {
        int waitSeconds = body.readUnsignedByte();
        int leaseSeconds = body.readUnsignedByte();
        if (leaseSeconds < 1 || leaseSeconds > WireLimits.MAX_LEASE_SECONDS) {
            return new Malformed(requestId, ErrorCode.BAD_LEASE);
        }
        return withKeys(requestId, body, isSet, keys -> new Acquire(requestId, waitSeconds, leaseSeconds, keys));
    }

    private static Request readRelease(long requestId, ByteBuf body, boolean isSet) {
        long fencingToken = body.readLong();
        if (fencingToken == 0) {
            return new Malformed(requestId, ErrorCode.BAD_TOKEN);
        }
        return withKeys(requestId, body, isSet, keys -> new Release(requestId, fencingToken, keys));
    }

    private static Request withKeys(long requestId, ByteBuf body, boolean isSet, Function<KeySet, Request> request) {
        List<Key> keys = new ArrayList<>(1);
        ErrorCode problem =
                isSet ? KeyRecords.readSet(body, keys) : KeyRecords.readKey(body, body.readableBytes(), keys);
        return problem == null ? request.apply(new KeySet(keys)) : new Malformed(requestId, problem);
    }
}
