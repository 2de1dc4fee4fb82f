package io.ticketing.app.operations.state.clients;

/** Recognizes the owners of the locks that a person takes by hand in a console. */
public final class HandOwners {
    private HandOwners() {}

    /** Returns whether the owner has the console's mark. This is only a hint, because any client can choose any owner. */
    public static boolean isByHand(long owner) {
        return (int) owner >>> 12 == 0xC0501;
    }
}
