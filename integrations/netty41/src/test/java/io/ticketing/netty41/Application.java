package io.ticketing.netty41;

import io.netty.channel.Channel;
import io.ticketing.client.ClientOptions;
import io.ticketing.lock.HeldLock;
import io.ticketing.lock.LockException;
import io.ticketing.lock.Locks;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A sample application. It takes a lock with each wire protocol version, watches the lock through the observer port,
 * and prints what happened.
 */
public final class Application {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Application() {}

    /** The arguments are a CA file or "plain", the observer port's address, and the addresses of client ports. */
    public static void main(String[] arguments) throws InterruptedException {
        System.out.println(
                "Netty " + Channel.class.getPackage().getImplementationVersion().substring(0, 3));
        ClientTls tls =
                arguments[0].equals("plain") ? new ClientTls.Off() : new ClientTls.CaFile(Path.of(arguments[0]));
        for (int i = 2; i < arguments.length; i++) {
            try (Locks locks = Locks.connect(
                            ClientOptions.to(HostPort.parse(arguments[i], 0)).withTls(tls));
                    HeldLock lock = locks.acquire("order:" + i, MINUTE, MINUTE)) {
                System.out.println("holding " + lock.key());
                System.out.println(observe(HostPort.parse(arguments[1], 0), tls));
            } catch (LockException refused) {
                System.out.println(refused.getMessage());
                System.out.println(observe(HostPort.parse(arguments[1], 0), tls));
            }
        }
    }

    private static String observe(HostPort address, ClientTls tls) {
        CompletableFuture<String> seen = new CompletableFuture<>();
        ObserverOptions options = ObserverOptions.to(address, "test").withTls(tls);
        try (ObserverClient _ = ObserverClient.start(options, ObserverSubscription.EVERYTHING, signal -> {
            if (signal instanceof Signal.Snapshot snapshot) {
                seen.complete("observed " + snapshot.keysInAll() + " key");
            } else if (signal instanceof Signal.Refused refused) {
                seen.complete("not observed: " + refused.problem());
            } else if (signal instanceof Signal.Lost lost) {
                seen.complete("not observed: " + lost.problem());
            }
        })) {
            return seen.join();
        }
    }
}
