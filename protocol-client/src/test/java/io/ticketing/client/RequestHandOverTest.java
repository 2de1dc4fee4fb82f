package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestHandOverTest {
    /** This loop finishes each task before the thread that submitted it goes on. */
    private final DefaultEventLoop loop = new DefaultEventLoop() {
        @Override
        public void execute(Runnable task) {
            CompletableFuture<Void> done = CompletableFuture.runAsync(task, super::execute);
            if (!inEventLoop()) {
                done.join();
            }
        }
    };

    @AfterEach
    void stopLoop() {
        var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    @Test
    void theCallerAttachesItsStageBeforeTheLoopGetsARelease() {
        AtomicInteger stages = new AtomicInteger();
        ClientRuntime runtime = new ClientRuntime(
                loop,
                (_, _, _, _, _) -> new EmbeddedChannel().newPromise(),
                System::nanoTime,
                Runnable::run,
                outcome -> stages.set(outcome.getNumberOfDependents()));
        NettyTicketingClient client = NettyTicketingClient.open(
                ClientOptions.to(new HostPort("silent", 1)),
                Optional.empty(),
                Optional.empty(),
                runtime,
                () -> {},
                () -> {});

        var _ = client.release(new ReleaseRequest(KeySet.of(Key.of("key")), 1));

        assertThat(stages).hasValue(1);
    }
}
