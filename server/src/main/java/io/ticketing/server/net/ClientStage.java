package io.ticketing.server.net;

/**
 * What a client connection is doing. Nothing else tells an operator from a leak on the same host with the same token,
 * so this is the connection's {@linkplain Seats.Occupant#kind kind}.
 */
public enum ClientStage {
    HANDSHAKE,
    IDLE,
    WAITING,
    HOLDING;

    /** Returns the stage of a connection that has completed its handshake. */
    public static ClientStage of(boolean isHolding, boolean isWaiting) {
        if (isHolding) {
            return HOLDING;
        }
        return isWaiting ? WAITING : IDLE;
    }
}
