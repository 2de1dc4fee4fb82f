package io.ticketing.app.drills.cluster.network;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One direction of a proxied network link. While the direction is cut, nothing is read from the sender. The data stays
 * in the sender's buffers and arrives when the direction is restored, as on a network that drops packets for a while.
 * This class is thread-safe.
 */
public final class LinkDirection {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean open = true;

    LinkDirection() {}

    /** Stops all traffic in this direction. The connections stay open. */
    public void cut() {
        open = false;
    }

    /** Lets traffic pass again, starting with the data that was held back. */
    public void heal() {
        open = true;
        waiting.forEach(Runnable::run);
    }

    public boolean isOpen() {
        return open;
    }

    /** Registers a callback that {@link #heal} runs on its caller's thread. The callback must not block. */
    void onHeal(Runnable wake) {
        waiting.add(wake);
    }

    void forget(Runnable wake) {
        waiting.remove(wake);
    }
}
