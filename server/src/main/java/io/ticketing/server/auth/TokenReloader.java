package io.ticketing.server.auth;

import io.ticketing.protocol.ClientToken;
import java.io.IOException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the changes of a {@link TokenDirectory} on a thread of its own. While the directory is unusable, the previous
 * tokens stay in force and a warning is logged. This class is thread-safe.
 */
public final class TokenReloader implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TokenReloader.class);
    private static final long CHECK_INTERVAL_SECONDS = 1;

    /** The warning is repeated every ten minutes, because a token that was meant to be revoked may still work. */
    static final int CHECKS_BETWEEN_WARNINGS = 600;

    private final TokenDirectory directory;
    private final ClientToken unnamed;
    private final RotationLog rotations = new RotationLog();
    private final ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("ticketing-client-tokens").factory());
    private TokenDirectory.Contents lastRead;
    private long timesUnchanged;
    private TokenDirectory.Usable inUse;
    private volatile AcceptedTokens accepted;
    private volatile boolean isStale;

    private TokenReloader(TokenDirectory directory, ClientToken unnamed, TokenDirectory.Usable first) {
        this.directory = directory;
        this.unnamed = unnamed;
        lastRead = first;
        inUse = first;
        accepted = AcceptedTokens.of(unnamed, first.byFile().values());
    }

    /**
     * Reads the directory for the first time.
     *
     * @param unnamed the token that is accepted beside the named ones, or {@link ClientToken#NONE}
     * @throws IOException with a message for the user if the directory is unusable
     */
    public static TokenReloader open(TokenDirectory directory, ClientToken unnamed) throws IOException {
        return switch (directory.read()) {
            case TokenDirectory.Usable first -> new TokenReloader(directory, unnamed, first);
            case TokenDirectory.Unusable unusable -> throw new IOException(unusable.problem());
        };
    }

    /** Returns the tokens that are in force. It does not block. */
    public AcceptedTokens accepted() {
        return accepted;
    }

    /** Returns whether earlier tokens are in force because the directory is unusable. It does not block. */
    public boolean isStale() {
        return isStale;
    }

    /** Starts the thread that reads the directory once a second. */
    public void watch(AuthenticatedConnections connections) {
        Runnable check = () -> {
            try {
                check(connections);
            } catch (RuntimeException | OutOfMemoryError failed) {
                // An exception would silently cancel all later checks.
                LOG.warn("cannot check for changed client tokens: {}", failed.toString());
            }
        };
        var _ = watcher.scheduleWithFixedDelay(check, CHECK_INTERVAL_SECONDS, CHECK_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Acts on the directory's contents once two checks in a row have read the same, so that a half-written file or a
     * file that is being renamed revokes nothing.
     */
    synchronized void check(AuthenticatedConnections connections) {
        TokenDirectory.Contents read = directory.read();
        timesUnchanged = read.equals(lastRead) ? timesUnchanged + 1 : 0;
        lastRead = read;
        if (timesUnchanged > 0) {
            switch (read) {
                case TokenDirectory.Usable usable -> use(usable, connections);
                case TokenDirectory.Unusable unusable -> keepPrevious(unusable);
            }
        }
        rotations.check(inUse, connections);
    }

    private void use(TokenDirectory.Usable next, AuthenticatedConnections connections) {
        if (!isStale && next.equals(inUse)) {
            return;
        }
        accepted = AcceptedTokens.of(unnamed, next.byFile().values());
        isStale = false;
        LOG.info(
                "the client tokens in {} are in use: {}",
                directory.path(),
                String.join(", ", next.byFile().keySet()));
        next.warnings().stream()
                .filter(warning -> !inUse.warnings().contains(warning))
                .forEach(LOG::warn);
        inUse = next;
        connections.closeUnlessAccepted(accepted);
    }

    private void keepPrevious(TokenDirectory.Unusable unusable) {
        isStale = true;
        if (timesUnchanged % CHECKS_BETWEEN_WARNINGS == 1) {
            LOG.warn("keeping the previous client tokens: {}", unusable.problem());
        }
    }

    /** Stops the thread. A check that has begun may still finish. */
    @Override
    public void close() {
        watcher.shutdown();
    }
}
