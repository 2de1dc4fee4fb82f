package io.ticketing.client;

import io.netty.channel.Channel;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeySet;
import io.ticketing.wire.KeepAliveProbe;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a connection sends a keep-alive, so that a proxy does not close the connection as idle. It also decides
 * when to disconnect from a silent server. That is necessary because the operating system suspends its TCP probes while
 * a keep-alive is unacknowledged, and then takes a quarter of an hour to notice that the server is gone.
 *
 * <p>The timer counts its own ticks and does not read the clock. A program that was suspended therefore reads the data
 * that has arrived before it treats the server as silent. Use this class only on the client's event loop. See
 * {@code docs/wire.md}.
 */
final class KeepAliveTimer {
    /**
     * A release request that tests whether the server is alive. Every server answers it, and it changes nothing,
     * because its token is the highest possible one and is never granted.
     */
    static final ReleaseRequest PROBE = new ReleaseRequest(KeySet.of(KeepAliveProbe.KEY), KeepAliveProbe.TOKEN);

    private static final int PROBE_AFTER_SECONDS = 25;
    /** The number of ticks within which a server that is suspected to be gone must answer. */
    private static final int SUSPECT_SECONDS = 3;

    private final Session session;
    private final int intervalSeconds;
    private final long giveUpAfterSeconds;
    private int secondsSinceWrite;
    private int silentSeconds;
    private @Nullable Problem suspicion;
    private int suspectSeconds;

    /**
     * Creates the timer for one connection.
     *
     * @param intervalSeconds how long the client may write nothing before a keep-alive is due
     * @param replyGrace the minimum time that the server gets to answer the request that tests whether it is alive
     */
    KeepAliveTimer(Session session, int intervalSeconds, Duration replyGrace) {
        this.session = session;
        this.intervalSeconds = intervalSeconds;
        this.giveUpAfterSeconds = PROBE_AFTER_SECONDS + Math.max(PROBE_AFTER_SECONDS, replyGrace.toSeconds());
    }

    void runUntilClosed(Channel channel) {
        Future<?> ticks = channel.eventLoop().scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
        var unused = channel.closeFuture().addListener(closed -> ticks.cancel(false));
    }

    void recordWrite() {
        secondsSinceWrite = 0;
    }

    void recordRead() {
        silentSeconds = 0;
        suspicion = null;
    }

    /** Tests at once whether the server is alive, and closes the connection for this reason if it stays silent. */
    void closeUnlessAlive(Problem reason) {
        if (suspicion == null) {
            suspicion = reason;
            suspectSeconds = 0;
            session.sendProbe();
        }
    }

    private void tick() {
        secondsSinceWrite++;
        silentSeconds = session.shouldProbeWhenSilent() ? silentSeconds + 1 : 0;
        if (suspicion != null && ++suspectSeconds >= SUSPECT_SECONDS) {
            session.reset(suspicion);
        } else if (silentSeconds >= giveUpAfterSeconds) {
            session.closeSilentConnection(ServerName.of(session.channel), silentSeconds);
        } else if (silentSeconds == PROBE_AFTER_SECONDS) {
            session.sendProbe();
        } else if (secondsSinceWrite >= intervalSeconds) {
            session.sendKeepAlive();
        }
    }
}
