package io.ticketing.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.intent.Sandbox;
import io.ticketing.app.sandbox.EmbeddedSandbox;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObserverClient;
import io.ticketing.observer.ObserverOptions;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class DemoLoadTest {
    private final Set<ObservedEvent.Kind> kinds = ConcurrentHashMap.newKeySet();
    private final Set<Key> keys = ConcurrentHashMap.newKeySet();
    private volatile int longestQueue;

    @Test
    void keysAreGrantedWaitedForAndReleased() {
        watchUntil(() -> assertThat(kinds)
                .contains(ObservedEvent.Kind.GRANTED, ObservedEvent.Kind.QUEUED, ObservedEvent.Kind.RELEASED));
    }

    @Test
    @Tag("slow")
    void soonProducesEveryKindOfLockEvent() {
        watchUntil(this::assertAllWasSeen);
    }

    private void watchUntil(ThrowingRunnable seen) {
        try (Sandbox sandbox = new EmbeddedSandbox(DemoLoad::start)) {
            Sandbox.Start.Running running = (Sandbox.Start.Running) sandbox.start(true);
            ObserverOptions options = ObserverOptions.to(running.target().observer(), "test");
            try (ObserverClient _ = ObserverClient.start(options, ObserverSubscription.EVERYTHING, this::track)) {
                await().untilAsserted(seen);
            }
        }
    }

    private void assertAllWasSeen() {
        assertThat(kinds)
                .contains(
                        ObservedEvent.Kind.GRANTED,
                        ObservedEvent.Kind.QUEUED,
                        ObservedEvent.Kind.RELEASED,
                        ObservedEvent.Kind.TIMED_OUT,
                        ObservedEvent.Kind.BUSY,
                        ObservedEvent.Kind.EXPIRED);
        assertThat(keys).contains(Key.of("주문-1042"), Key.of("🎫-tickets"), Key.of("tab\there"));
        assertThat(longestQueue).isEqualTo(64);
    }

    private void track(Signal signal) {
        switch (signal) {
            case Signal.Snapshot snapshot -> snapshot.keys().forEach(this::track);
            case Signal.Delta delta -> delta.changed().forEach(this::track);
            case Signal.Events batch -> batch.events().forEach(event -> kinds.add(event.kind()));
            default -> {}
        }
    }

    private void track(ReportedKey key) {
        keys.add(key.key());
        longestQueue = Math.max(longestQueue, key.waiters());
    }
}
