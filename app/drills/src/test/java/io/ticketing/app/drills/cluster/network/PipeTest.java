package io.ticketing.app.drills.cluster.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the delay of a link in virtual time. */
final class PipeTest {
    private final LinkDirection direction = new LinkDirection();
    private final EmbeddedChannel from = new EmbeddedChannel();
    private final EmbeddedChannel to = new EmbeddedChannel();
    private boolean isReading;

    @BeforeEach
    void join() {
        to.freezeTime();
        from.config().setAutoRead(false);
        from.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void read(ChannelHandlerContext context) {
                                isReading = true;
                            }
                        },
                        new Pipe(direction, to));
        direction.setDelay(Duration.ofMillis(100));
        to.runPendingTasks();
    }

    @Test
    void eachMessageIsLateByTheDelayHoweverManyAreOnTheirWay() {
        send("a");
        pass(30);
        send("b");
        send("c");

        assertThat(pass(69)).isEmpty();
        assertThat(pass(1)).isEqualTo("a");
        assertThat(pass(29)).isEmpty();
        assertThat(pass(1)).isEqualTo("bc");
    }

    @Test
    void readingStopsAtTheWindowAndGoesOnWhenTheDataHasLeft() {
        int chunks = 0;
        while (isReading && chunks < 1_000) {
            send("x".repeat(1 << 16));
            chunks++;
        }
        assertThat(chunks << 16).isEqualTo(Pipe.WINDOW_BYTES);

        assertThat(pass(100)).hasSize(Pipe.WINDOW_BYTES);
        assertThat(isReading).isTrue();
    }

    @Test
    void endingTheDelayDeliversWhatIsOnItsWayBeforeNewerData() {
        send("old");
        direction.setDelay(Duration.ZERO);
        assertThat(pass(0)).isEqualTo("old");
        send("new");
        assertThat(pass(0)).isEqualTo("new");
    }

    @Test
    void aCutHoldsDelayedDataAndItsHealingKeepsTheDelay() {
        send("a");
        direction.cut();
        assertThat(pass(500)).isEmpty();

        direction.heal();
        assertThat(pass(0)).isEqualTo("a");
        send("b");
        assertThat(pass(99)).isEmpty();
        assertThat(pass(1)).isEqualTo("b");
    }

    @Test
    void theEndOfTheConnectionIsDelayedLikeItsData() {
        send("last");
        pass(50);
        var _ = from.close();

        assertThat(pass(50)).isEqualTo("last");
        assertThat(to.isOpen()).isTrue();
        pass(50);
        assertThat(to.isOpen()).isFalse();
    }

    @Test
    void dataForAClosedConnectionIsReleased() {
        ByteBuf early = send("early");
        var _ = to.close();
        assertThat(early.refCnt()).isZero();
        assertThat(send("late").refCnt()).isZero();
    }

    private ByteBuf send(String text) {
        assertThat(isReading).as("the pipe has asked for data").isTrue();
        isReading = false;
        ByteBuf bytes = Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII));
        from.writeInbound(bytes);
        return bytes;
    }

    /** Lets time pass, and returns what has arrived. */
    private String pass(int millis) {
        to.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        to.runPendingTasks();
        StringBuilder arrived = new StringBuilder();
        for (ByteBuf bytes = to.readOutbound(); bytes != null; bytes = to.readOutbound()) {
            arrived.append(bytes.toString(StandardCharsets.US_ASCII));
            bytes.release();
        }
        return arrived.toString();
    }
}
