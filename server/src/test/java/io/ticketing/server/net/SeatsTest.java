package io.ticketing.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SeatsTest {
    private static final int REGULAR = 2;
    private static final int SPARE = 8;

    private final Seats seats = new Seats(REGULAR, SPARE);

    /** A connection that never closes by itself. */
    private final class Peer implements Seats.Occupant {
        final EmbeddedChannel channel;
        final Seats.Seat seat;
        ClientStage stage;
        boolean isDismissed;
        boolean isAborted;

        Peer(String host, ClientStage stage) {
            this.stage = stage;
            channel = new EmbeddedChannel() {
                @Override
                protected SocketAddress remoteAddress0() {
                    return new InetSocketAddress(InetAddress.ofLiteral(host), 4_000);
                }
            };
            channel.freezeTime();
            seat = seats.take(channel, this);
        }

        @Override
        public ClientStage kind() {
            return stage;
        }

        @Override
        public boolean isIdle() {
            return stage == ClientStage.IDLE;
        }

        @Override
        public void dismiss() {
            isDismissed = true;
        }

        @Override
        public void abort() {
            isAborted = true;
        }

        void passIdlePeriod() {
            channel.advanceTimeBy(Seats.IDLE_SECONDS, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
        }
    }

    private List<Peer> leak(int count, ClientStage stage) {
        return Stream.generate(() -> new Peer("10.0.0.1", stage)).limit(count).toList();
    }

    @Test
    void aLeakDisplacesItsOwnOldestConnectionsAndStaysBounded() {
        List<Peer> leaked = leak(100, ClientStage.IDLE);

        assertThat(leaked.subList(0, REGULAR)).noneMatch(peer -> peer.isDismissed);
        assertThat(leaked.subList(REGULAR, 100 - SPARE)).allMatch(peer -> peer.isDismissed);
        assertThat(leaked.subList(100 - SPARE, 100)).noneMatch(peer -> peer.isDismissed);
        assertThat(leaked).filteredOn(peer -> peer.channel.isOpen()).hasSize(REGULAR + Seats.maxBeyondLimit(SPARE));
        assertThat(leaked).allMatch(peer -> peer.isAborted != peer.channel.isOpen());
    }

    @Test
    void anotherKindOrAnotherHostOutlastsALeak() {
        leak(20, ClientStage.IDLE);
        Peer holder = new Peer("10.0.0.1", ClientStage.HOLDING);
        Peer slow = new Peer("10.0.0.1", ClientStage.HANDSHAKE);
        Peer remote = new Peer("10.0.0.2", ClientStage.IDLE);

        leak(100, ClientStage.IDLE);

        assertThat(List.of(holder, slow, remote)).noneMatch(peer -> peer.isDismissed);
    }

    @Test
    void aConnectionThatBecomesLikeTheLeakIsTheLastOfItsKindToGo() {
        leak(20, ClientStage.IDLE);
        Peer operator = new Peer("10.0.0.1", ClientStage.HANDSHAKE);
        leak(20, ClientStage.IDLE);
        operator.stage = ClientStage.IDLE;
        operator.seat.progressed();

        leak(SPARE - 1, ClientStage.IDLE);
        assertThat(operator.isDismissed).isFalse();
        leak(1, ClientStage.IDLE);
        assertThat(operator.isDismissed).isTrue();
    }

    @Test
    void onlyAnIdleConnectionOnASpareSeatIsDismissedInTime() {
        Peer regular = leak(REGULAR, ClientStage.IDLE).getFirst();
        Peer holder = new Peer("10.0.0.1", ClientStage.HOLDING);
        Peer idle = new Peer("10.0.0.1", ClientStage.IDLE);
        List<Peer> all = List.of(regular, holder, idle);

        idle.seat.progressed();
        all.forEach(Peer::passIdlePeriod);
        assertThat(all).noneMatch(peer -> peer.isDismissed);

        all.forEach(Peer::passIdlePeriod);
        assertThat(all).filteredOn(peer -> peer.isDismissed).containsExactly(idle);
    }

    @Test
    void aFreedRegularSeatGoesToTheConnectionThatIsLeastLikeTheLeak() {
        Peer regular = leak(20, ClientStage.IDLE).getFirst();
        Peer other = new Peer("10.0.0.2", ClientStage.IDLE);
        Peer leaked = leak(1, ClientStage.IDLE).getFirst();

        var _ = regular.channel.close();
        other.passIdlePeriod();
        leaked.passIdlePeriod();

        assertThat(other.isDismissed).isFalse();
        assertThat(leaked.isDismissed).isTrue();
    }
}
