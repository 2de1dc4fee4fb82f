package io.ticketing.server.warmup;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import io.ticketing.server.replica.SharedGrantees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Warms up the JVM by running an in-memory cluster node that is first a follower, is then elected leader, and serves
 * requests. Java loads and links code on first use, which takes longer than running the code. Without a warm-up,
 * clients would wait for that loading when the real node is first elected.
 */
public final class WarmUp {
    private static final int TURNS = 20;
    private static final int SELF = 0;
    private static final int ANOTHER = 1;

    private final WarmUpThread thread = new WarmUpThread();
    private final SharedGrantees grantees = new SharedGrantees();
    private final Replica replica = new Replica();
    private final ClusterLoop loop =
            new ClusterLoop(LockLimits.DEFAULT, TokenFloor.NONE, SELF, replica, this::commit, thread, thread::nanoTime);
    private long index;

    /**
     * Runs the warm-up for this wire protocol on the calling thread. It takes a few tenths of a second, or less with
     * a start-up cache.
     */
    public static void on(ServerWire wire) {
        var _ = new WarmUp().run(wire);
    }

    /** Runs the warm-up and returns the last fencing token that was granted. */
    long run(ServerWire wire) {
        WarmUpClient client = new WarmUpClient(loop, wire);
        client.acquire();
        tell(() -> loop.leaderChanged(ANOTHER));
        client.acquire();
        tell(loop::elected);
        client.acquire();
        tell(loop::leaderReady);
        for (int i = 0; i < TURNS; i++) {
            client.acquire();
            client.release(i + 1);
            thread.runAll();
        }
        client.leave();
        tell(loop::notLeader);
        loop.stop();
        return replica.copy().progress().highestToken();
    }

    private void tell(Runnable news) {
        loop.execute(news);
        thread.runAll();
    }

    private void commit(LogEntry entry, Consumer<DecisionLog.Failure> failed) {
        LogEntry read = throughBytes(entry);
        loop.execute(() -> {
            boolean counted = replica.apply(read, ++index, thread.nanoTime());
            loop.applied(read, index, counted);
        });
    }

    private LogEntry throughBytes(LogEntry entry) {
        try {
            return EntryCodec.decode(EntryCodec.encode(entry), grantees);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
