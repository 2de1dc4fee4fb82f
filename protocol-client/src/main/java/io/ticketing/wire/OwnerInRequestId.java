package io.ticketing.wire;

/**
 * Marks the {@code WireTap} of an acquire whose owner observers should see on wire 0.4 too. That wire has no owner, but
 * events show the request id, and a server makes up an owner from the id's lower half. The client therefore skips ahead
 * to an id that resembles the owner.
 */
public interface OwnerInRequestId {
    /** Returns the first id after {@code lastId} that has the owner's lower half, and is not below the owner's other bits. */
    static long idAfter(long lastId, long owner) {
        long next = Math.max(lastId + 1, firstIdOf(owner));
        return next + Integer.toUnsignedLong((int) (owner - next));
    }

    /** Returns whether one of the first 65,536 ids that a connection gives to this owner is that id. */
    static boolean isIdOf(long requestId, long owner) {
        long distance = requestId - firstIdOf(owner);
        return (int) distance == 0 && distance >>> 48 == 0;
    }

    /** Leaves out the two highest bits, so that the ids can go on rising. */
    private static long firstIdOf(long owner) {
        return owner << 2 >>> 2;
    }
}
