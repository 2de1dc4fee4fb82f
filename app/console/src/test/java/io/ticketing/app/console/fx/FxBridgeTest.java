package io.ticketing.app.console.fx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class FxBridgeTest {
    private static final int STEPS = 5_000;
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));

    private final AtomicLong frames = new AtomicLong();
    private final AtomicLong events = new AtomicLong();
    private final Ticker ticker = new Ticker(System::nanoTime);

    @BeforeEach
    void startTicker() {
        UiRobot.onFx(Executors.callable(ticker::start));
    }

    @AfterEach
    void stopTicker() {
        UiRobot.onFx(Executors.callable(ticker::stop));
    }

    @Test
    void manyEventsAreDeliveredWithoutWaitingForATick() {
        stopTicker();
        try (Store store = new Store(System::nanoTime);
                FxBridge bridge = UiRobot.onFx(() -> new FxBridge(store, ticker))) {
            bridge.addView(this::count);
            store.dispatch(new Action.TargetChosen(TARGET, false));
            store.dispatch(new Action.Observed(
                    TARGET,
                    new Signal.Events(
                            LongStream.rangeClosed(1, STEPS)
                                    .mapToObj(sent -> Observed.granted(sent, "k", sent))
                                    .toList(),
                            0)));

            await().until(() -> events.get() == STEPS);
        }
    }

    @Test
    void aFloodOfStepsIsBatchedIntoOneFramePerTickWithoutLosingEvents() throws Exception {
        try (Store store = new Store(System::nanoTime);
                FxBridge bridge = UiRobot.onFx(() -> new FxBridge(store, ticker))) {
            new UiRobot().interact(() -> bridge.addView(this::count));
            long begin = System.nanoTime();
            store.dispatch(new Action.TargetChosen(TARGET, false));
            for (long sent = 1; sent <= STEPS; sent++) {
                store.dispatch(
                        new Action.Observed(TARGET, new Signal.Events(List.of(Observed.granted(sent, "k", sent)), 0)));
            }
            await().until(() -> events.get() == STEPS);
            assertThat(frames.get()).isLessThanOrEqualTo((System.nanoTime() - begin) / TickPace.SMOOTH_NANOS + 3);
        }
    }

    @Test
    void aPendingFrameIsNotDeliveredAfterTheBridgeCloses() throws Exception {
        try (Store store = new Store(System::nanoTime)) {
            AtomicLong framesOfLaterBridge = new AtomicLong();
            FxBridge later = UiRobot.onFx(() -> {
                try (FxBridge bridge = new FxBridge(store, ticker)) {
                    bridge.addView(this::count);
                    FxBridge next = new FxBridge(store, ticker);
                    next.addView(_ -> framesOfLaterBridge.incrementAndGet());
                    CountDownLatch sent = new CountDownLatch(1);
                    store.listen((_, _) -> sent.countDown());
                    store.dispatch(new Action.TargetChosen(TARGET, false));
                    sent.await();
                    return next;
                }
            });
            await().until(() -> framesOfLaterBridge.get() > 0);
            later.close();

            assertThat(frames).hasValue(0);
        }
    }

    private void count(Frame frame) {
        frames.incrementAndGet();
        events.addAndGet(frame.events().size() + frame.missedEvents());
    }
}
