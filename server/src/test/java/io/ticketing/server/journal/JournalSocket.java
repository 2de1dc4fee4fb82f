package io.ticketing.server.journal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.Hello;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.protocol.HostPort;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A blocking observer that only reads and writes the journal. */
public final class JournalSocket implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;
    private final JournalInfo info;

    public JournalSocket(HostPort address, String observerToken) throws IOException {
        socket = new Socket(address.host(), address.port());
        socket.setSoTimeout(30_000);
        in = new BufferedInputStream(socket.getInputStream());
        send(ObserverRequest.newBuilder()
                .setHello(Hello.newBuilder()
                        .setProtocolVersion(1)
                        .setObserverToken(ByteString.copyFromUtf8(observerToken))));
        info = await(ObserverReply::hasWelcome).getWelcome().getJournal();
    }

    public JournalInfo info() {
        return info;
    }

    public JournalReceipt write(String token, JournalEntry... entries) throws IOException {
        send(ObserverRequest.newBuilder()
                .setWriteJournal(WriteJournal.newBuilder()
                        .setProof(JournalRules.proof(token.getBytes(UTF_8), info.getChallenge()))
                        .addAllEntries(List.of(entries))));
        return await(ObserverReply::hasReceipt).getReceipt();
    }

    public List<JournalEntry> readAll() throws IOException {
        JournalDepth depth = JournalDepth.JOURNAL_DEPTH_EVERYTHING;
        send(ObserverRequest.newBuilder()
                .setReadJournal(ReadJournal.newBuilder().setDepth(depth)));
        List<JournalEntry> entries = new ArrayList<>();
        JournalPart part;
        do {
            part = await(ObserverReply::hasJournal).getJournal();
            entries.addAll(part.getEntriesList());
        } while (part.getCompletes() != depth);
        return entries;
    }

    private void send(ObserverRequest.Builder request) throws IOException {
        request.build().writeDelimitedTo(socket.getOutputStream());
    }

    private ObserverReply await(Predicate<ObserverReply> isWanted) throws IOException {
        ObserverReply reply;
        do {
            reply = ObserverReply.parseDelimitedFrom(in);
        } while (!isWanted.test(reply));
        return reply;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
