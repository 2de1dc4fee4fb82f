package io.ticketing.app.network;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One direction of a link. While it is cut, nothing is read from the sending end: what it sends stays in its own buffers, and
 * arrives after healing, as it does on a network that loses packets for a while. Thread-safe.
 */
public final class LinkDirection {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean open = true;

    LinkDirection() {}

    /** From now on nothing passes; both ends keep their connections. */
    public void cut() {
        open = false;
    }

    /** Everything passes again, that which was held back first. */
    public void heal() {
        open = true;
        waiting.forEach(Runnable::run);
    }

    /** Whether bytes pass. */
    public boolean isOpen() {
        return open;
    }

    /** To be run at each healing, on the thread that heals; must return at once. */
    void onHeal(Runnable wake) {
        waiting.add(wake);
    }

    void forget(Runnable wake) {
        waiting.remove(wake);
    }
}
