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
 * Looks host names up outside the event loop. Netty's own resolver blocks the loop, so a slow name server that is asked for a node
 * that is gone would hold up every reply of the leader.
 */
final class BackgroundResolver {
    private final Executor threads;

    /** Starts a thread for each lookup. A connection waits for one lookup at a time, which bounds their number. */
    BackgroundResolver() {
        this(lookup -> new DefaultThreadFactory("ticketing-lookup", true)
                .newThread(lookup)
                .start());
    }

    BackgroundResolver(Executor threads) {
        this.threads = threads;
    }

    /** Finds all addresses of the host, in the order that the system prefers. The future's listeners run on the loop. */
    Future<List<InetAddress>> resolve(String host, EventExecutor loop) {
        Promise<List<InetAddress>> promise = loop.newPromise();
        boolean isNumeric = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        (isNumeric ? (Executor) Runnable::run : threads).execute(() -> {
            Runnable tell;
            try {
                List<InetAddress> found = List.of(InetAddress.getAllByName(host));
                tell = () -> promise.trySuccess(found);
            } catch (UnknownHostException unknown) {
                tell = () -> promise.tryFailure(unknown);
            }
            // A client that was closed meanwhile has nobody to tell, which Netty would log as an error.
            if (!loop.isShuttingDown()) {
                tell.run();
            }
        });
        return promise;
    }
}
