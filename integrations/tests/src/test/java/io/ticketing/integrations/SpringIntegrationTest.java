package io.ticketing.integrations;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.lock.Locks;
import io.ticketing.protocol.WireVersion;
import io.ticketing.spring.TicketingLockRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.integration.aggregator.AggregatingMessageHandler;
import org.springframework.integration.aggregator.DefaultAggregatingMessageGroupProcessor;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.support.MessageBuilder;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SpringIntegrationTest {
    /** This duration is longer than the test's timeout, so that no test can pass because a lease expired. */
    private static final Duration LONG = ofMinutes(4);

    @AutoClose
    private final LockServer server = new LockServer();

    private final TicketingLockRegistry here =
            new TicketingLockRegistry(server.connect(WireVersion.V0_3), "app:", LONG);
    private final TicketingLockRegistry there =
            new TicketingLockRegistry(server.connect(WireVersion.V0_4), "app:", LONG);

    @Test
    void executeLockedKeepsOtherProgramsOutAndLetsItsOwnThreadIn() throws Exception {
        String result = here.executeLocked("order 42", () -> {
            assertThatThrownBy(() -> there.executeLocked("order 42", ofMillis(20), () -> "there"))
                    .isInstanceOf(TimeoutException.class);
            return here.executeLocked("order 42", () -> "nested");
        });
        assertThat(result).isEqualTo("nested");
        assertThat(there.executeLocked("order 42", () -> "there")).isEqualTo("there");
    }

    @Test
    void aJobThatOutlivesItsLocksKeepsItsKeyAndThenReleasesIt() throws Exception {
        Locks locks = server.connect(WireVersion.V0_3);
        new TicketingLockRegistry(locks, "app:", LONG).executeLocked("job", () -> {
            CompletableFuture.runAsync(() -> locks.close(Duration.ZERO), Thread::startVirtualThread)
                    .join();
            assertThat(there.obtain("job").tryLock()).isFalse();
        });
        assertThat(there.obtain("job").tryLock()).isTrue();
    }

    @Test
    void aTimeToLiveIsTheLease() throws Exception {
        here.obtain(1).lock(ofSeconds(200));
        assertThat(here.obtain(2).tryLock(Duration.ZERO, ofSeconds(210))).isTrue();
        assertThat(here.obtain(3).tryLock()).isTrue();
        assertThat(Stream.of(1, 2, 3)
                        .map(here::held)
                        .map(held -> held.key() + "=" + held.lease().toSeconds()))
                .containsExactly("app:1=200", "app:2=210", "app:3=240");
    }

    @Test
    void anAggregatorWorksOnItsGroupUnderALockOfTheServer() {
        List<Integer> keysHeld = new ArrayList<>();
        QueueChannel out = new QueueChannel();
        AggregatingMessageHandler aggregator =
                new AggregatingMessageHandler(new DefaultAggregatingMessageGroupProcessor());
        aggregator.setLockRegistry(here);
        aggregator.setOutputChannel(out);
        aggregator.setReleaseStrategy(group -> {
            keysHeld.add(server.keyCount());
            return group.size() == 2;
        });
        for (String part : List.of("a", "b")) {
            aggregator.handleMessage(
                    MessageBuilder.withPayload(part).setCorrelationId("order").build());
        }
        assertThat(out.receive(0)).hasFieldOrPropertyWithValue("payload", List.of("a", "b"));
        assertThat(keysHeld).containsExactly(1, 1);
        assertThat(server.keyCount()).isZero();
    }
}
