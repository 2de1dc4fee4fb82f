package io.ticketing.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Ends a connection that has unanswered acquires, without losing a grant. A server counts a grant as delivered once it
 * has written it, so a plain close could leave a key with a holder that knows nothing of it. The client therefore ends
 * only its output. The server then drops the waiters and closes, and the client reads every grant up to that point.
 * Use it only on the client's event loop.
 */
final class Withdrawal {
    /** How long the releases in flight may take first. A server that closes does not send the replies that it owes. */
    private static final long RELEASES_SECONDS = 1;

    /** How long the whole withdrawal may take. The reset after that makes the late grants of a slow server fail. */
    private static final long LIMIT_SECONDS = 3;

    private Withdrawal() {}

    static void start(Session session) {
        after(RELEASES_SECONDS, session, session.writer::endOutput);
        after(LIMIT_SECONDS, session, () -> session.resetWith(new SessionEnd.Withdrawn()));
        CompletableFuture<?>[] releases = session.unanswered().stream()
                .filter(PendingRelease.class::isInstance)
                .map(PendingRequest::future)
                .toArray(CompletableFuture<?>[]::new);
        var unused = CompletableFuture.allOf(releases).thenRun(session.writer::endOutput);
    }

    private static void after(long seconds, Session session, Runnable step) {
        Future<?> timer = session.channel.eventLoop().schedule(step, seconds, TimeUnit.SECONDS);
        var unused = session.channel.closeFuture().addListener(closed -> timer.cancel(false));
    }
}
