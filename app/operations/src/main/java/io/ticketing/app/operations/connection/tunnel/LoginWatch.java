package io.ticketing.app.operations.connection.tunnel;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reports whether a login of a tunnel waits for the user, anywhere in this program. This class is thread-safe. */
public final class LoginWatch implements AutoCloseable {
    /** Its monitor also guards {@link #WAITING}. */
    private static final List<LoginWatch> WATCHES = new ArrayList<>();

    /** Has one entry for each open question or notice. */
    private static final List<Tunnel> WAITING = new ArrayList<>();

    private final Tunnel tunnel;
    private final Consumer<Boolean> listener;

    private LoginWatch(Tunnel tunnel, Consumer<Boolean> listener) {
        this.tunnel = tunnel;
        this.listener = listener;
    }

    /** Reports a login that is already waiting, and then every change. The listener runs on any thread and must not block. */
    public static LoginWatch start(Tunnel tunnel, Consumer<Boolean> listener) {
        LoginWatch watch = new LoginWatch(tunnel, listener);
        synchronized (WATCHES) {
            WATCHES.add(watch);
            if (WAITING.contains(tunnel)) {
                listener.accept(true);
            }
        }
        return watch;
    }

    static void waitBegan(Tunnel tunnel) {
        synchronized (WATCHES) {
            WAITING.add(tunnel);
            report(tunnel);
        }
    }

    static void waitEnded(Tunnel tunnel) {
        synchronized (WATCHES) {
            WAITING.remove(tunnel);
            report(tunnel);
        }
    }

    private static void report(Tunnel tunnel) {
        WATCHES.stream()
                .filter(watch -> watch.tunnel.equals(tunnel))
                .forEach(watch -> watch.listener.accept(WAITING.contains(tunnel)));
    }

    @Override
    public void close() {
        synchronized (WATCHES) {
            WATCHES.remove(this);
        }
    }
}
