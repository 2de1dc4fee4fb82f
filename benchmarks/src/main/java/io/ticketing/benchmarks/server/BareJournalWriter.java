package io.ticketing.benchmarks.server;

import io.ticketing.observer.proto.Hello;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.Sentence;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Follows a server's journal, and writes an incident of 2 KB into it five times a second. It observes nothing else. */
final class BareJournalWriter implements AutoCloseable {
    private static final long EVERY_MILLIS = 200;
    private static final IncidentEntry INCIDENT = IncidentEntry.newBuilder()
            .setSubject("payment:*")
            .setHarm(Sentence.newBuilder().setEnglish("x".repeat(2_000)))
            .build();

    private final Socket socket;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> writing;
    private long writes;

    BareJournalWriter(HostPort server) throws IOException {
        socket = new Socket(server.host(), server.port());
        socket.setSoTimeout(30_000);
        send(ObserverRequest.newBuilder().setHello(Hello.newBuilder().setProtocolVersion(1)));
        send(ObserverRequest.newBuilder().setReadJournal(ReadJournal.newBuilder()));
        write();
        writing = timer.scheduleAtFixedRate(this::write, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void write() {
        long nowMillis = System.currentTimeMillis();
        JournalEntry.Builder entry = JournalEntry.newBuilder()
                .setId("incident " + writes % 10)
                .setWrittenMillis(nowMillis)
                .setIncident(INCIDENT.toBuilder().setSinceMillis(nowMillis).setLastMillis(nowMillis));
        try {
            send(ObserverRequest.newBuilder()
                    .setWriteJournal(WriteJournal.newBuilder().setId(++writes).addEntries(entry)));
            JournalReceipt receipt = awaitReceipt();
            if (receipt.getRefusedCount() > 0) {
                throw new IOException(receipt.getRefused(0).getText());
            }
        } catch (IOException failed) {
            throw new IllegalStateException("The journal took no entry, so this measurement is invalid.", failed);
        }
    }

    private JournalReceipt awaitReceipt() throws IOException {
        ObserverReply reply;
        do {
            reply = ObserverReply.parseDelimitedFrom(socket.getInputStream());
            if (reply == null) {
                throw new IOException("The server closed the connection.");
            }
        } while (!reply.hasReceipt());
        return reply.getReceipt();
    }

    private void send(ObserverRequest.Builder request) throws IOException {
        request.build().writeDelimitedTo(socket.getOutputStream());
    }

    @Override
    public void close() throws IOException {
        try (socket) {
            timer.close();
            if (writing.state() == Future.State.FAILED) {
                throw new IOException(writing.exceptionNow());
            }
        }
    }
}
