package io.ticketing.app.drills.cluster.network;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * One direction of a proxied network link. While the direction is cut, nothing is read from the sender. The data stays
 * in the sender's buffers and arrives when the direction is restored, as on a network that drops packets for a while.
 * A direction can also delay its data. This class is thread-safe.
 */
public final class LinkDirection {
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile boolean open = true;
    private volatile Duration delay = Duration.ZERO;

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

    /** Sets how long data takes in this direction. It also applies to the data that is on its way. */
    public void setDelay(Duration next) {
        if (!next.equals(delay)) {
            delay = next;
            waiting.forEach(Runnable::run);
        }
    }

    Duration delay() {
        return delay;
    }

    /** Registers a callback for a heal or a new delay. It runs on the thread of that change, and must not block. */
    void onChange(Runnable wake) {
        waiting.add(wake);
    }

    void forget(Runnable wake) {
        waiting.remove(wake);
    }
}
