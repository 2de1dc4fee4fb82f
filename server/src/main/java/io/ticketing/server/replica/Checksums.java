package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.InitialHolder;
import java.util.zip.CRC32C;

/**
 * Checksums of holders that do not depend on their order, so that they can be kept up to date with each grant and each
 * end. They find nodes that differ by a fault, not by an attack.
 */
final class Checksums {
    private Checksums() {}

    /** Of one holder: token, owner, lease and keys; not the instant, which is each node's own. */
    static long of(InitialHolder held) {
        CRC32C keys = new CRC32C();
        keys.update(held.keys().size());
        for (Key key : held.keys().keys()) {
            keys.update(key.length());
            key.writeTo(keys::update);
        }
        long mixed = mixed(held.fencingToken());
        mixed = mixed(mixed ^ held.owner());
        mixed = mixed(mixed ^ held.leaseNanos());
        return mixed(mixed ^ keys.getValue());
    }

    /** Spreads the bits: the finaliser of the SplitMix64 generator. */
    static long mixed(long bits) {
        long z = bits + 0x9E37_79B9_7F4A_7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }
}
