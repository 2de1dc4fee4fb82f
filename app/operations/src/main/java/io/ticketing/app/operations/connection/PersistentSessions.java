package io.ticketing.app.operations.connection;

import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Opens observer sessions for a program that nobody attends. A refusal ends an ordinary session. These report it as a
 * lost connection and can try again, because somebody may replace a token or a certificate. This class is thread-safe.
 */
public final class PersistentSessions {
    private final Map<TunnelledSession, HostPort> open = new ConcurrentHashMap<>();
    private final String program;
    private final AtomicBoolean hasRefusal = new AtomicBoolean();
    private volatile Target target;

    /**
     * Creates the factory.
     *
     * @param program the name by which servers know the sessions
     */
    public PersistentSessions(Target target, String program) {
        this.target = target;
        this.program = program;
    }

    /** Returns the server with the latest token. */
    public Target target() {
        return target;
    }

    /** Opens a session with the node at this observer address. */
    public ObserverSession observe(HostPort node, ObserverSubscription subscription, Consumer<Signal> signals) {
        TunnelledSession session = new TunnelledSession(
                SharedTunnel.join(target.tunnel()),
                target.observerOptions(node, program),
                subscription,
                signal -> signals.accept(withoutRefusal(signal)),
                _ -> {});
        open.keySet().removeIf(TunnelledSession::isClosed);
        open.put(session, node);
        return session;
    }

    private Signal withoutRefusal(Signal signal) {
        if (signal instanceof Signal.Refused refused) {
            hasRefusal.set(true);
            return new Signal.Lost(refused.address(), refused.problem(), System.nanoTime());
        }
        return signal;
    }

    /**
     * Lets every refused session try again, and returns whether there was one.
     *
     * @param token reads the token for all attempts from now on; without one, the last token stays in use
     */
    public boolean retryRefused(Supplier<Optional<ObserverToken>> token) {
        if (!hasRefusal.getAndSet(false)) {
            return false;
        }
        Target renewed = token.get()
                .map(next -> target.with(new Tokens(target.tokens().client(), next)))
                .orElse(target);
        target = renewed;
        open.forEach((session, node) -> session.retry(renewed.observerOptions(node, program)));
        return true;
    }
}
