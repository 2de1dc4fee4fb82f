package io.ticketing.server.frontend;

import io.netty.channel.Channel;
import io.ticketing.observer.proto.ConnectionRefusal;
import io.ticketing.server.net.ClientStage;
import io.ticketing.server.net.Ports;
import io.ticketing.server.net.Seats;
import org.jspecify.annotations.Nullable;

/** Represents a connection to a client port before the connection limit. Use it only on the lock table's thread. */
final class ClientSeat implements Seats.Occupant {
    private final FrontEndContext frontEnd;
    private final Channel channel;
    private final Seats.Seat seat;
    private @Nullable ClientConnection connection;

    /** Takes a seat, which may displace another connection. */
    ClientSeat(FrontEndContext frontEnd, Channel channel) {
        this.frontEnd = frontEnd;
        this.channel = channel;
        this.seat = frontEnd.seats().take(channel, this);
    }

    void handshakeCompleted(ClientConnection accepted) {
        connection = accepted;
        accepted.onRequest(seat::progressed);
        seat.progressed();
    }

    @Override
    public ClientStage kind() {
        return connection == null ? ClientStage.HANDSHAKE : connection.stage();
    }

    @Override
    public boolean isIdle() {
        return kind() == ClientStage.IDLE;
    }

    @Override
    public void dismiss() {
        frontEnd.countRefusal(channel, ConnectionRefusal.CONNECTION_REFUSAL_LIMIT);
        frontEnd.log()
                .line(
                        "{}: connection closed because the limit of {} connections is reached; to allow more, raise"
                                + " limits.connections and \"ulimit -n\"",
                        Ports.remoteOf(channel),
                        frontEnd.limits().connections());
        if (connection == null) {
            var _ = channel.close();
        } else {
            connection.dismiss();
        }
    }
}
