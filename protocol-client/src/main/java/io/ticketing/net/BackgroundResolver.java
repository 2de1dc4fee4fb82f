package io.ticketing.net;

import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Resolves host names outside the event loop. Netty's own resolver blocks the loop, so a slow lookup of a node that is
 * gone would delay every reply from the leader.
 */
final class BackgroundResolver {
    private final Executor threads;

    /**
     * Creates a resolver that starts a thread for each lookup. Each connection has one lookup at a time, which limits
     * the number of threads.
     */
    BackgroundResolver() {
        this(lookup -> new DefaultThreadFactory("ticketing-lookup", true)
                .newThread(lookup)
                .start());
    }

    BackgroundResolver(Executor threads) {
        this.threads = threads;
    }

    /** Returns whether the host is an IP address, which needs no lookup. */
    static boolean isNumeric(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    /** Finds all addresses of the host, in the order that the system prefers. The future's listeners run on the loop. */
    Future<List<InetAddress>> resolve(String host, EventExecutor loop) {
        Promise<List<InetAddress>> promise = loop.newPromise();
        (isNumeric(host) ? (Executor) Runnable::run : threads).execute(() -> {
            Runnable tell;
            try {
                List<InetAddress> found = List.of(InetAddress.getAllByName(host));
                tell = () -> promise.trySuccess(found);
            } catch (UnknownHostException unknown) {
                tell = () -> promise.tryFailure(unknown);
            }
            // If the client was closed in the meantime, completing the promise would make Netty log an error.
            if (!loop.isShuttingDown()) {
                tell.run();
            }
        });
        return promise;
    }
}
