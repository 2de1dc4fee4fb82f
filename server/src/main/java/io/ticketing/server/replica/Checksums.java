package io.ticketing.server.replica;

import io.ticketing.protocol.Key;
import io.ticketing.server.lock.InitialHolder;
import java.util.zip.CRC32C;

/**
 * Computes holder checksums that can be combined in any order, so that the total can be updated as grants start and
 * end. They detect replicas that have diverged by accident, not through an attack.
 */
final class Checksums {
    private Checksums() {}

    /**
     * Returns the checksum of a holder's fencing token, owner id, lease and keys. The grant time is excluded because it
     * differs between nodes, and the client because stored snapshots have this checksum.
     */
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

    /** Mixes the bits with the finalizer of the SplitMix64 generator. */
    static long mixed(long bits) {
        long z = bits + 0x9E37_79B9_7F4A_7C15L;
        z = (z ^ (z >>> 30)) * 0xBF58_476D_1CE4_E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D0_49BB_1331_11EBL;
        return z ^ (z >>> 31);
    }
}
