package io.ticketing.benchmarks.console;

import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.client.AcquireOutcome;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.io.OutputStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A server whose lock table changes all the time. It runs the demo's load, plus 50 new keys a second that are each used
 * only once. It prints its addresses, and exits when its standard input is closed.
 */
final class ChangingServer {
    private static final int NEW_KEYS_EVERY_MILLIS = 20;
    private static final int HELD_MILLIS = 3_000;

    private ChangingServer() {}

    public static void main(String[] arguments) throws Exception {
        Sandbox sandbox = new EmbeddedSandbox(MixedLoad::start);
        Target target = ((Sandbox.Start.Running) sandbox.start(true)).target();
        NettyTicketingClient client = NettyTicketingClient.open(ClientOptions.to(target.client()));
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        long[] last = {0};
        var _ = timer.scheduleAtFixedRate(
                () -> holdBriefly(client, KeySet.of(Key.of("visitor:" + ++last[0])), timer),
                0,
                NEW_KEYS_EVERY_MILLIS,
                TimeUnit.MILLISECONDS);
        System.out.println("changing " + target.client() + " " + target.observer());
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static void holdBriefly(NettyTicketingClient client, KeySet key, ScheduledExecutorService timer) {
        var _ = client.acquire(new AcquireRequest(key, 0, 60, 1)).thenAccept(outcome -> {
            if (outcome instanceof AcquireOutcome.Granted(long token)) {
                var _ = timer.schedule(
                        () -> {
                            var _ = client.release(new ReleaseRequest(key, token));
                        },
                        HELD_MILLIS,
                        TimeUnit.MILLISECONDS);
            }
        });
    }
}
