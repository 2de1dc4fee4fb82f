package io.ticketing.app.bench;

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

/** Subscribes to all that a console does and drops the bytes: real observers read them with the processors of other machines. */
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

    /** Returns when it has its first table: a real observer reads that once, and not for each half second of load. */
    void follow() throws IOException {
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
                throw new IOException("The server dropped an observer, so the measurement is void.");
            }
        }
    }
}
