package io.ticketing.benchmarks.server;

import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.Hello;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.FutureTask;

/**
 * An observer that subscribes to the same data as a console and discards the bytes. Real observers parse them on other
 * machines, so parsing must not use this machine's processors.
 */
final class BareObserver implements AutoCloseable {
    private final Socket socket;
    private final FutureTask<Long> reading;

    BareObserver(HostPort server) throws IOException {
        socket = new Socket(server.host(), server.port());
        send(ObserverRequest.newBuilder().setHello(Hello.newBuilder().setProtocolVersion(1)));
        send(ObserverRequest.newBuilder()
                .setSubscribe(Subscribe.newBuilder()
                        .setGeneration(1)
                        .setState(StateFilter.newBuilder())
                        .setEvents(EventFilter.newBuilder())
                        .setFiguresEveryMillis(1_000)));
        reading = new FutureTask<>(() -> socket.getInputStream().transferTo(OutputStream.nullOutputStream()));
    }

    /**
     * Waits for the first snapshot, and then discards all further bytes in the background. A real observer receives a
     * snapshot only once, so its cost must stay out of the short measurement that follows.
     */
    void awaitSnapshot() throws IOException {
        ObserverReply reply;
        do {
            reply = ObserverReply.parseDelimitedFrom(socket.getInputStream());
        } while (!reply.getSnapshot().getLast());
        Thread.ofPlatform().daemon().start(reading);
    }

    private void send(ObserverRequest.Builder request) throws IOException {
        request.build().writeDelimitedTo(socket.getOutputStream());
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            if (reading.isDone()) {
                throw new IOException("The server disconnected an observer, so this measurement is invalid.");
            }
        }
    }
}
