package io.ticketing.app.operations.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.HostPort;
import io.ticketing.recording.SignalEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RecentSignalsTest {
    private static final HostPort NODE = new HostPort("db7", 5325);
    private static final Target SERVER = new Target("", NODE, NODE);

    private long nowNanos;
    private final SignalBuffer buffer = new SignalBuffer(() -> nowNanos, 800);

    @BeforeEach
    void connect() {
        buffer.opened(SERVER, NODE);
        buffer.onSignal(SERVER, NODE, new Signal.Snapshot(List.of(Observed.held("old", 1, 0)), 1, 0));
    }

    private void change(int times, Duration pause) {
        for (int token = 1; token <= times; token++) {
            nowNanos += pause.toNanos();
            buffer.onSignal(
                    SERVER,
                    NODE,
                    new Signal.Delta(List.of(Observed.held("busy", token, 0)), List.of(), 2, token, nowNanos));
        }
    }

    @Test
    void aFullMemoryDropsItsOldestUpdatesAndStillBeginsWithAllKeys() {
        change(10_000, Duration.ofMillis(1));

        List<SignalEntry> remembered = buffer.remembered(SERVER);
        assertThat(remembered).hasSizeBetween(300, 460);
        assertThat(((Signal.Snapshot) remembered.getFirst().signal()).keys())
                .extracting(key -> key.key().text())
                .containsExactlyInAnyOrder("old", "busy");
        assertThat(remembered.getLast().atNanos()).isEqualTo(nowNanos);
    }

    @Test
    void aQuietServerIsRememberedForAWholeHourAndNotMuchLonger() {
        change(300, Duration.ofMinutes(1));

        assertThat(Duration.ofNanos(
                        nowNanos - buffer.rememberedSinceNanos(SERVER).orElseThrow()))
                .isBetween(Duration.ofMinutes(60), Duration.ofMinutes(80));
    }

    @Test
    void nothingOfOneServerIsToldAsTheHistoryOfAnother() {
        Target other = Target.at(new HostPort("db8", 5225));
        assertThat(buffer.remembered(other)).isEmpty();

        buffer.opened(other, other.observer());
        assertThat(buffer.remembered(other)).isEmpty();
    }

    @Test
    void aWatchedKeyIsRememberedWithTheLengthOfItsQueueAlone() {
        ReportedKey watched = Observed.held("hot", 1, 0, Collections.nCopies(1_000, Observed.waiter(7, 5)));
        buffer.onSignal(SERVER, NODE, new Signal.Delta(List.of(watched), List.of(), 2, 1, 0));

        assertThat(((Signal.Delta) buffer.remembered(SERVER).getLast().signal()).changed())
                .containsExactly(watched.withWaiters(1_000, 5, List.of()));
    }
}
