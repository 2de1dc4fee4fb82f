package io.ticketing.tls;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Explains why a TLS connection failed, in messages that say what to do. */
public final class TlsFailure {
    private TlsFailure() {}

    /**
     * Returns the TLS error behind an exception, or empty if the exception is not a TLS error or the connection was
     * only closed.
     *
     * @param peer the server's address, for the message
     */
    public static Optional<Problem> problem(Object peer, Throwable failure) {
        return Causes.find(SSLException.class, failure)
                .filter(tls -> !isCut(tls))
                .map(ignored -> explain(peer, failure));
    }

    /**
     * Returns the error if the Netty event reports a permanent failure of the TLS handshake. Returns empty if the
     * handshake succeeded or was cut off, and for other events.
     */
    public static Optional<Problem> problem(Object peer, Object event) {
        return failure(event).filter(cause -> !isCut(cause)).map(cause -> explain(peer, cause));
    }

    /**
     * Returns an error if the Netty event reports that the peer closed the connection during the TLS handshake. A retry
     * may then succeed.
     */
    public static Optional<Problem> hangUp(Object peer, Object event) {
        return failure(event).filter(TlsFailure::isCut).map(ignored -> Problem.of("tls.cut", peer));
    }

    /**
     * Returns the English message for the TLS error behind an exception, as found by {@link #problem(Object,
     * Throwable)}.
     */
    public static Optional<String> sentence(Object peer, Throwable failure) {
        return problem(peer, failure).map(Problem::toString);
    }

    /**
     * Returns the English message if the Netty event reports a permanent failure of the TLS handshake, as found by
     * {@link #problem(Object, Object)}.
     */
    public static Optional<String> sentence(Object peer, Object event) {
        return problem(peer, event).map(Problem::toString);
    }

    /**
     * Returns the English message if the Netty event reports that the peer closed the connection during the TLS
     * handshake.
     */
    public static Optional<String> cutOff(Object peer, Object event) {
        return hangUp(peer, event).map(Problem::toString);
    }

    /** Returns whether the Netty event reports a successful TLS handshake. */
    public static boolean isSuccess(Object event) {
        return event instanceof SslHandshakeCompletionEvent ended && ended.isSuccess();
    }

    private static Optional<Throwable> failure(Object event) {
        return event instanceof SslHandshakeCompletionEvent ended && !ended.isSuccess()
                ? Optional.of(ended.cause())
                : Optional.empty();
    }

    /**
     * Returns whether the connection was closed or a socket write failed. The TLS handler reports both as TLS errors.
     */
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
