package io.ticketing.observer;

import io.ticketing.observer.proto.EventBatch;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.SnapshotPart;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A fake server for the observer protocol, on a real socket. The test acts as the server, for one observer at a time.
 */
final class FakeObserverPort implements AutoCloseable {
    private final ServerSocket listening;

    FakeObserverPort() throws IOException {
        listening = new ServerSocket(0, 8, InetAddress.getLoopbackAddress());
        listening.setSoTimeout(60_000);
    }

    HostPort address() {
        return new HostPort("127.0.0.1", listening.getLocalPort());
    }

    /** Waits for the next observer to connect. */
    AcceptedObserver accept() throws IOException {
        Socket socket = listening.accept();
        socket.setSoTimeout(60_000);
        return new AcceptedObserver(socket);
    }

    @Override
    public void close() throws IOException {
        listening.close();
    }

    /** The server's end of the connection to one observer. */
    record AcceptedObserver(Socket socket) {
        /** Reads the observer's {@code Hello}, sends a welcome, and returns the subscription that follows. */
        Subscribe welcome(String serverId) throws IOException {
            next(ObserverRequest.KindCase.HELLO);
            sendReply(ObserverFixture.welcome(serverId));
            return next(ObserverRequest.KindCase.SUBSCRIBE).getSubscribe();
        }

        ObserverRequest next(ObserverRequest.KindCase kind) throws IOException {
            ObserverRequest request = ObserverRequest.parseDelimitedFrom(socket.getInputStream());
            while (request.getKindCase() != kind) {
                request = ObserverRequest.parseDelimitedFrom(socket.getInputStream());
            }
            return request;
        }

        void sendReply(ObserverReply reply) throws IOException {
            reply.writeDelimitedTo(socket.getOutputStream());
        }

        void sayEmptySnapshot(long generation) throws IOException {
            sendReply(ObserverReply.newBuilder()
                    .setSnapshot(
                            SnapshotPart.newBuilder().setGeneration(generation).setLast(true))
                    .build());
        }

        void sayNextEvent(long generation, long next) throws IOException {
            sendReply(ObserverReply.newBuilder()
                    .setEvents(EventBatch.newBuilder().setGeneration(generation).setNextSequence(next))
                    .build());
        }

        void hangUp() throws IOException {
            socket.close();
        }
    }
}
