package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how often observers are served while the server produces more events than it can send them. */
class BusyServerTest {
    private static final int RING = 1 << 15;
    /** More events than one observer can be sent in one tick. */
    private static final int BURST = 20_000;

    private static final int FLOOD = RING + 2;

    @AutoClose
    private final HubFixture fixture = new HubFixture(RING, ObserverToken.NONE);

    private final Observer observer = fixture.observer();

    @BeforeEach
    void followAll() {
        observer.subscribe(
                Subscribe.newBuilder().setState(StateFilter.newBuilder()).setEvents(EventFilter.newBuilder()));
        assertThat(isServedAfter(0)).isTrue();
    }

    @Test
    void anObserverThatMissesEventsAnywayIsServedAtEveryFourthTick() {
        assertThat(IntStream.range(0, 6).mapToObj(_ -> isServedAfter(FLOOD)))
                .containsExactly(true, false, false, false, true, false);
    }

    @Test
    void afterTheFloodItIsServedAtEveryTickAndKnowsAllKeysAndWhatItMissed() {
        assertThat(IntStream.of(FLOOD, FLOOD, 0, 0, 0, 0, 0).mapToObj(this::isServedAfter))
                .containsExactly(true, false, false, false, true, true, true);

        assertThat(observer.keys).hasSize(8);
        assertThat(observer.missed + observer.events.size()).isEqualTo(2L * FLOOD + 2 * 8);
    }

    @Test
    void burstsThatTheRingHoldsCostNoTickAndNoEvent() {
        assertThat(IntStream.of(BURST, BURST, BURST, 0).mapToObj(this::isServedAfter))
                .containsOnly(true);

        assertThat(observer.missed).isZero();
    }

    @Test
    void noTickIsSkippedWhileAnObserverAwaitsItsSnapshot() {
        Observer slow = fixture.observer();
        slow.reads(false);
        slow.subscribe(StateFilter.newBuilder());

        assertThat(IntStream.of(FLOOD, FLOOD).mapToObj(this::isServedAfter)).containsOnly(true);
    }

    /**
     * Produces this many events and a new key, runs one round of sending, and returns whether the observer was served
     * in that round.
     */
    private boolean isServedAfter(int events) {
        for (int i = 0; i < events / 2; i++) {
            fixture.release(999, "nobody-has-it");
        }
        String key = "key-" + fixture.loop.state().keyCount();
        fixture.hold(1, 30, key);
        fixture.pass(ObserverHub.TICK_MILLIS / 1_000.0);
        observer.read();
        return observer.keyTexts().contains(key);
    }
}
