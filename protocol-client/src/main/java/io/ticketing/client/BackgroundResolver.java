package io.ticketing.client;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Looks host names up beside the client's loop. Netty's own resolver does so on it, where a slow name server, asked for a node that
 * is gone, would hold up every reply of the leader.
 */
final class BackgroundResolver extends AddressResolverGroup<InetSocketAddress> {
    private final Executor threads;

    /** With a thread for each lookup; a connection waits for one at a time. */
    BackgroundResolver() {
        this(lookup -> new DefaultThreadFactory("ticketing-lookup", true)
                .newThread(lookup)
                .start());
    }

    BackgroundResolver(Executor threads) {
        this.threads = threads;
    }

    @Override
    protected AddressResolver<InetSocketAddress> newResolver(EventExecutor loop) {
        return new InetNameResolver(loop) {
            @Override
            protected void doResolve(String host, Promise<InetAddress> promise) {
                lookUp(host, loop, promise, all -> all.get(0));
            }

            @Override
            protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
                lookUp(host, loop, promise, Function.identity());
            }
        }.asAddressResolver();
    }

    private <T> void lookUp(
            String host, EventExecutor loop, Promise<T> promise, Function<List<InetAddress>, T> wanted) {
        boolean isNumeric = NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
        (isNumeric ? (Executor) Runnable::run : threads).execute(() -> {
            Runnable tell;
            try {
                T found = wanted.apply(List.of(InetAddress.getAllByName(host)));
                tell = () -> promise.trySuccess(found);
            } catch (UnknownHostException unknown) {
                tell = () -> promise.tryFailure(unknown);
            }
            // A client that was closed meanwhile has nobody to tell, which Netty would log as an error.
            if (!loop.isShuttingDown()) {
                tell.run();
            }
        });
    }
}
