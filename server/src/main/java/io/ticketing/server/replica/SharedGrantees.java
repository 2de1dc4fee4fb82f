package io.ticketing.server.replica;

import io.ticketing.server.lock.Grantee;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Remembers the clients that were decoded recently. The grants of one client then share one {@link Grantee}, because there
 * may be a million, and its text is decoded only once. This class is not thread-safe.
 */
public final class SharedGrantees {
    private static final int MAX_CLIENTS = 16_384;

    private final Map<ByteBuffer, Grantee> recent = new HashMap<>();

    /** Returns the client that is encoded in the buffer's remaining bytes. The buffer may be reused afterwards. */
    Grantee of(ByteBuffer encoded, Function<ByteBuffer, Grantee> decoder) {
        Grantee grantee = recent.get(encoded);
        if (grantee == null) {
            if (recent.size() >= MAX_CLIENTS) {
                recent.clear();
            }
            ByteBuffer copy =
                    ByteBuffer.allocate(encoded.remaining()).put(encoded).flip();
            grantee = decoder.apply(copy.duplicate());
            recent.put(copy, grantee);
        }
        return grantee;
    }
}
