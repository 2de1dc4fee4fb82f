package io.ticketing.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Why no TLS connection came about, in words that say what to do. */
public final class TlsFailure {
    private TlsFailure() {}

    /**
     * What an exception tells, or empty if it is not about TLS.
     *
     * @param peer where the server is, to be named
     */
    public static Optional<Problem> problem(Object peer, Throwable failure) {
        return Causes.find(SSLException.class, failure)
                .filter(tls -> !isCut(tls))
                .map(ignored -> explain(peer, failure));
    }

    /** Why a TLS handshake failed for good; empty if it went well, was cut off, or the event is another one. */
    public static Optional<Problem> problem(Object peer, Object event) {
        return failure(event).filter(cause -> !isCut(cause)).map(cause -> explain(peer, cause));
    }

    /** That the peer hung up in a TLS handshake, which may be for now; empty if it did not. */
    public static Optional<Problem> hangUp(Object peer, Object event) {
        return failure(event).filter(TlsFailure::isCut).map(ignored -> Problem.of("tls.cut", peer));
    }

    /** {@link #problem(Object, Throwable)} in English. */
    public static Optional<String> sentence(Object peer, Throwable failure) {
        return problem(peer, failure).map(Problem::toString);
    }

    /** {@link #problem(Object, Object)} in English. */
    public static Optional<String> sentence(Object peer, Object event) {
        return problem(peer, event).map(Problem::toString);
    }

    /** {@link #hangUp(Object, Object)} in English. */
    public static Optional<String> cutOff(Object peer, Object event) {
        return hangUp(peer, event).map(Problem::toString);
    }

    /** Whether this event says that TLS is spoken from now on. */
    public static boolean isSuccess(Object event) {
        return event instanceof SslHandshakeCompletionEvent ended && ended.isSuccess();
    }

    private static Optional<Throwable> failure(Object event) {
        return event instanceof SslHandshakeCompletionEvent ended && !ended.isSuccess()
                ? Optional.of(ended.cause())
                : Optional.empty();
    }

    /** Closed, or the socket failed at a write, which TLS reports as a failure of its own. */
    private static boolean isCut(Throwable failure) {
        Throwable below = failure.getCause();
        return Causes.find(ClosedChannelException.class, failure).isPresent()
                || (below instanceof IOException && !(below instanceof SSLException));
    }

    private static Problem explain(Object peer, Throwable failure) {
        if (Causes.find(NotSslRecordException.class, failure).isPresent()) {
            return Problem.of("tls.none", peer);
        }
        return Causes.find(BadCertificate.class, failure)
                .map(bad -> bad.problemOf(peer))
                .orElseGet(() -> Problem.of("tls.noway", peer, Problem.from(failure)));
    }
}
