package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.protocol.HostPort;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The writer has no store, so that all its work throws. */
class HistoryWriterTest {
    @SuppressWarnings("NullAway")
    private final HistoryWriter writer = new HistoryWriter(
            null,
            Runnable::run,
            new Signal.Connected(HostPort.DEFAULT, Welcome.getDefaultInstance()),
            new ConnectionNames());

    @Test
    void afterAnInternalErrorItAsksForAllKeysAndTakesMoreSamples() {
        assertThat(writer.takeFullStateRequest()).isTrue();

        for (int sample = 0; sample < 10; sample++) {
            writer.write(new HistorySample(
                    NodeFigures.getDefaultInstance(), List.of(), 0, List.of(), List.of(), false, List.of()));
        }

        assertThat(writer.takeFullStateRequest()).isTrue();
        assertThat(writer.isBehind()).isFalse();
    }

    @Test
    void anObserverIsNotLeftWaitingForAHistoryThatCannotBeSent() {
        EmbeddedChannel observer = new EmbeddedChannel();

        writer.send(ReadHistory.getDefaultInstance(), observer, 0);

        assertThat(observer.isOpen()).isFalse();
    }
}
