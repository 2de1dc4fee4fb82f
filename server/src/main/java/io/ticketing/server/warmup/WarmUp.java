package io.ticketing.server.warmup;

import io.ticketing.server.cluster.ClusterLoop;
import io.ticketing.server.cluster.DecisionLog;
import io.ticketing.server.cluster.TokenFloor;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.frontend.ServerWire;
import io.ticketing.server.replica.EntryCodec;
import io.ticketing.server.replica.LogEntry;
import io.ticketing.server.replica.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * A node that follows, is elected, leads and serves, all by itself and in memory. Java loads and links code when it is used first,
 * which takes longer than the use: without a warm-up all of that would come when a node is elected, while clients wait.
 */
public final class WarmUp {
    private static final int TURNS = 20;
    private static final int SELF = 0;
    private static final int ANOTHER = 1;

    private final WarmUpThread thread = new WarmUpThread();
    private final Replica replica = new Replica();
    private final ClusterLoop loop =
            new ClusterLoop(LockLimits.DEFAULT, TokenFloor.NONE, SELF, replica, this::commit, thread, thread::nanoTime);
    private long index;

    /** Warms up with clients of this wire; takes some tenths of a second on the calling thread, or less where Java has a cache. */
    public static void on(ServerWire wire) {
        var _ = new WarmUp().run(wire);
    }

    /** Returns the last fencing token. */
    long run(ServerWire wire) {
        WarmUpClient client = new WarmUpClient(loop, wire);
        client.acquire();
        tell(() -> loop.leaderIs(ANOTHER));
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

    private static LogEntry throughBytes(LogEntry entry) {
        try {
            return EntryCodec.decode(EntryCodec.encode(entry));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }
}
