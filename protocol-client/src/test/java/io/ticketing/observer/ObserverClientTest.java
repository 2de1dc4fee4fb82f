package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.Refused;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.problem.Problem;
import io.ticketing.testing.TestPorts;
import io.ticketing.tls.ClientTls;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ObserverClientTest {
    private final BlockingQueue<Signal> signals = new LinkedBlockingQueue<>();
    private FakeObserverPort port;

    @BeforeEach
    void listen() throws IOException {
        port = new FakeObserverPort();
    }

    @AfterEach
    void stop() throws IOException {
        port.close();
    }

    @Test
    void aReconnectDeliversAFullSnapshotAndResumesTheEvents() throws Exception {
        try (ObserverClient _ = open()) {
            FakeObserverPort.AcceptedObserver first = port.accept();
            first.welcome("life-1");
            first.sayEmptySnapshot(1);
            first.sayNextEvent(1, 42);
            next(Signal.Snapshot.class);
            first.hangUp();

            assertThat(next(Signal.Lost.class).problem().toString()).contains("closed");
            FakeObserverPort.AcceptedObserver second = port.accept();
            Subscribe again = second.welcome("life-1");
            second.sayEmptySnapshot(again.getGeneration());

            assertThat(again.getEvents().getFromSequence()).isEqualTo(42);
            next(Signal.Snapshot.class);
        }
    }

    @Test
    void aReconnectUsesTheCurrentSubscription() throws Exception {
        try (ObserverClient session = open()) {
            FakeObserverPort.AcceptedObserver first = port.accept();
            session.subscribe(new ObserverSubscription(
                    "job/", false, false, 0, KeyOrder.KEY_ORDER_KEY, Set.of(), false, false, 0));
            first.hangUp();

            Subscribe wanted = port.accept().welcome("life-1");

            assertThat(wanted.getState().getKeyPrefix().toStringUtf8()).isEqualTo("job/");
            assertThat(wanted.hasEvents()).isFalse();
        }
    }

    @Test
    void aFullServerIsTriedAgain() throws Exception {
        try (ObserverClient _ = open()) {
            refuse(port.accept(), RefusalReason.REFUSAL_REASON_TOO_MANY_OBSERVERS, "Full.");

            Signal.Lost lost = next(Signal.Lost.class);
            assertThat(lost.problem()).isEqualTo(Problem.of("observer.many", "Full."));
            assertThat(port.accept().welcome("life-1").getGeneration()).isEqualTo(1);
        }
    }

    @Test
    void aThrowingListenerCausesAReconnect() throws Exception {
        try (ObserverClient _ = open(signal -> {
            if (!(signal instanceof Signal.Connected)) {
                throw new IllegalStateException("of the listener");
            }
        })) {
            FakeObserverPort.AcceptedObserver first = port.accept();
            first.welcome("life-1");
            first.sayEmptySnapshot(1);

            assertThat(port.accept().welcome("life-1").hasState()).isTrue();
        }
    }

    @Test
    void aWrongTokenIsNotTriedAgain() throws Exception {
        ObserverClient session = open();
        refuse(port.accept(), RefusalReason.REFUSAL_REASON_TOKEN, "Wrong token.");

        assertThat(next(Signal.Refused.class).problem().code()).isEqualTo("token.observer");
        session.close();
        assertThat(signals).isEmpty();
    }

    @Test
    void attemptsAreCountedAndTheirPausesDouble() throws Exception {
        ObserverOptions clockAtZero = new ObserverOptions(
                TestPorts.next(),
                ObserverToken.NONE,
                new ClientTls.Off(),
                "test",
                Duration.ofSeconds(10),
                Duration.ofSeconds(1),
                () -> 0,
                InstantSource.system());
        try (ObserverClient _ = ObserverClient.start(clockAtZero, ObserverSubscription.EVERYTHING, signals::add)) {
            for (int attempt = 1; attempt <= 3; attempt++) {
                assertThat(next(Signal.Connecting.class).attempt()).isEqualTo(attempt);
                assertThat(next(Signal.Lost.class).nextTryNanos())
                        .isEqualTo(TimeUnit.MILLISECONDS.toNanos(100L << (attempt - 1)));
            }
        }
    }

    @Test
    void noSignalFollowsTheClose() throws Exception {
        ObserverClient session = open();
        port.accept().welcome("life-1");
        next(Signal.Connected.class);
        session.close();
        signals.clear();
        session.subscribe(ObserverSubscription.EVERYTHING);
        session.close();

        assertThat(signals).isEmpty();
    }

    @Test
    void aSessionMayBeClosedFromItsOwnSignal() throws Exception {
        CompletableFuture<ObserverClient> session = new CompletableFuture<>();
        CompletableFuture<Duration> closing = new CompletableFuture<>();
        session.complete(ObserverClient.start(
                ObserverOptions.to(port.address(), "test"), ObserverSubscription.EVERYTHING, signal -> {
                    if (signal instanceof Signal.Connected) {
                        ObserverClient own = session.join();
                        long startNanos = System.nanoTime();
                        own.close();
                        closing.complete(Duration.ofNanos(System.nanoTime() - startNanos));
                    }
                }));
        FakeObserverPort.AcceptedObserver observer = port.accept();
        observer.next(ObserverRequest.KindCase.HELLO);
        observer.sendReply(ObserverFixture.welcome("life-1"));

        assertThat(closing.get(1, TimeUnit.MINUTES))
                .as("it does not wait for itself")
                .isLessThan(Duration.ofSeconds(2));
    }

    private static void refuse(FakeObserverPort.AcceptedObserver observer, RefusalReason reason, String text)
            throws IOException {
        observer.next(ObserverRequest.KindCase.HELLO);
        observer.sendReply(ObserverReply.newBuilder()
                .setRefused(Refused.newBuilder().setReason(reason).setText(text))
                .build());
    }

    private ObserverClient open() {
        return open(signals::add);
    }

    private ObserverClient open(Consumer<Signal> listener) {
        return ObserverClient.start(
                ObserverOptions.to(port.address(), "test"), ObserverSubscription.EVERYTHING, listener);
    }

    private <T extends Signal> T next(Class<T> kind) throws InterruptedException {
        while (true) {
            Signal signal = signals.poll(1, TimeUnit.MINUTES);
            assertThat(signal)
                    .as("a signal of the kind " + kind.getSimpleName())
                    .isNotNull();
            if (kind.isInstance(signal)) {
                return kind.cast(signal);
            }
        }
    }
}
