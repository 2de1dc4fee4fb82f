package io.ticketing.observer;

import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The journal's messages of one session, across its connections. Use it only on the session's event loop. */
final class JournalExchange {
    private final Consumer<ObserverRequest> connection;
    private JournalDepth depth = JournalDepth.JOURNAL_DEPTH_RECENT;
    private JournalSession.@Nullable Listener listener;
    private @Nullable Welcome welcome;

    JournalExchange(Consumer<ObserverRequest> connection) {
        this.connection = connection;
    }

    void read(JournalDepth wanted, JournalSession.Listener next) {
        depth = wanted;
        listener = next;
        ask();
    }

    void connected(Welcome next) {
        welcome = next;
        ask();
    }

    private void ask() {
        if (listener != null && welcome != null) {
            connection.accept(ObserverRequest.newBuilder()
                    .setReadJournal(ReadJournal.newBuilder().setDepth(depth))
                    .build());
            listener.connected(welcome);
        }
    }

    void write(WriteJournal write, byte[] token) {
        if (welcome != null) {
            connection.accept(ObserverRequest.newBuilder()
                    .setWriteJournal(write.toBuilder()
                            .setProof(JournalRules.proof(
                                    token, welcome.getJournal().getChallenge())))
                    .build());
        }
    }

    void arrived(JournalPart part, long asOfNanos) {
        if (listener != null) {
            listener.read(part, asOfNanos);
        }
    }

    void arrived(JournalReceipt receipt) {
        if (listener != null) {
            listener.answered(receipt);
        }
    }

    void disconnected() {
        if (listener != null && welcome != null) {
            listener.disconnected();
        }
        welcome = null;
    }
}
