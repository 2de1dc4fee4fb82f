package io.ticketing.app.drills.demo;

import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A simulated client program in a demo, with its own IP address and owner ids. Its methods block, and several threads
 * may share it.
 */
final class Worker implements AutoCloseable {
    private final DemoProxy proxy;
    private final TicketingClient client;
    private final OwnerSource owners = new OwnerSource(new SecureRandom());

    Worker(HostPort server, String host) throws IOException {
        proxy = new DemoProxy(server, host);
        client = NettyTicketingClient.open(ClientOptions.to(proxy.address()));
    }

    /** Acquires the key. Returns the request that releases it, or empty if the key was not granted. */
    Optional<ReleaseRequest> acquire(String key, int waitSeconds, int leaseSeconds) throws InterruptedException {
        KeySet keys = KeySet.of(Key.of(key));
        AcquireOutcome outcome =
                await(client.acquire(new AcquireRequest(keys, waitSeconds, leaseSeconds, owners.next())));
        return outcome instanceof AcquireOutcome.Granted(long token)
                ? Optional.of(new ReleaseRequest(keys, token))
                : Optional.empty();
    }

    void release(ReleaseRequest held) throws InterruptedException {
        var _ = await(client.release(held));
    }

    /** Acquires the key and, if it is granted, releases it after the work. */
    void work(String key, int waitSeconds, int leaseSeconds, int workMillis) throws InterruptedException {
        Optional<ReleaseRequest> held = acquire(key, waitSeconds, leaseSeconds);
        if (held.isPresent()) {
            Thread.sleep(workMillis);
            release(held.get());
        }
    }

    /** Drops the server's next reply and breaks the connection. */
    void loseNextReply() {
        proxy.loseNextReply();
    }

    private static <T> T await(CompletableFuture<T> outcome) throws InterruptedException {
        try {
            return outcome.get();
        } catch (ExecutionException bug) {
            throw new IllegalStateException("The client reports failures as outcomes, but threw.", bug);
        }
    }

    /** Disconnects without releasing anything, as a crash does. */
    @Override
    public void close() throws IOException {
        client.close();
        proxy.close();
    }
}
