package io.ticketing.app.operations.action;

import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.observer.proto.WriteJournal;
import java.util.ArrayList;
import java.util.List;

/** A node whose journal answers only when the test says so. */
final class FakeJournalNode implements ObserverSession, JournalSession {
    final List<JournalEntry> written = new ArrayList<>();
    Listener listener;
    long lastWrite;
    private final Welcome welcome;

    FakeJournalNode(Welcome welcome) {
        this.welcome = welcome;
    }

    @Override
    public void readJournal(JournalDepth depth, Listener next) {
        listener = next;
        next.connected(welcome);
        next.read(
                JournalPart.newBuilder()
                        .setClock(Clock.newBuilder().setWallMillis(1_000_000))
                        .setCompletes(depth)
                        .build(),
                0);
    }

    @Override
    public void writeJournal(WriteJournal write, byte[] token) {
        lastWrite = write.getId();
        written.addAll(write.getEntriesList());
    }

    void answer(RefusedEntry... refused) {
        listener.answered(JournalReceipt.newBuilder()
                .setId(lastWrite)
                .addAllRefused(List.of(refused))
                .build());
    }

    void list(List<JournalEntry> entries) {
        listener.read(
                JournalPart.newBuilder()
                        .setClock(Clock.newBuilder().setWallMillis(1_000_000))
                        .addAllEntries(entries)
                        .build(),
                0);
    }

    void confirm(List<JournalEntry> entries) {
        list(entries.stream()
                .map(entry -> entry.toBuilder()
                        .setRelease(entry.getRelease().toBuilder().setConfirmed(true))
                        .build())
                .toList());
    }

    @Override
    public void subscribe(ObserverSubscription subscription) {}

    @Override
    public void close() {}
}
