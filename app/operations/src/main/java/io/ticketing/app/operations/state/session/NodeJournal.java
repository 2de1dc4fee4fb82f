package io.ticketing.app.operations.state.session;

import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.JournalSession;
import io.ticketing.observer.ObserverFrames;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.JournalReceipt;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What one node has of the journal, as far as the present connection shows it. This class is not thread-safe. */
final class NodeJournal {
    private static final int MAX_KNOWN = 200_000;
    private static final int MAX_WRITE_BYTES = ObserverFrames.MAX_REQUEST_BYTES / 2;

    private final JournalSession session;
    private final Map<EntryKey, Answer> answers = new BoundedMap<>(MAX_KNOWN, false);
    private List<JournalEntry> onTheirWay = List.of();
    private long lastWrite;
    private boolean isConnected;
    private boolean keepsJournal;
    private boolean hasSentRecent;

    /** The newest version of an entry that the node has, or has refused for good. */
    private record Answer(JournalEntry entry, Optional<Problem> refusal) {}

    NodeJournal(JournalSession session) {
        this.session = session;
    }

    void connected(boolean hasJournal) {
        disconnected();
        isConnected = true;
        keepsJournal = hasJournal;
    }

    /** The node may come back without what it had. */
    void disconnected() {
        isConnected = false;
        hasSentRecent = false;
        onTheirWay = List.of();
        answers.clear();
    }

    boolean isConnected() {
        return isConnected;
    }

    void read(JournalPart part) {
        part.getEntriesList().forEach(entry -> note(entry, Optional.empty()));
        hasSentRecent |= part.hasCompletes();
    }

    private void note(JournalEntry entry, Optional<Problem> refusal) {
        if (!isAnswered(entry)) {
            answers.put(EntryKey.of(entry), new Answer(entry, refusal));
        }
    }

    private boolean isAnswered(JournalEntry entry) {
        Answer known = answers.get(EntryKey.of(entry));
        return known != null && !JournalRules.replaces(entry, known.entry());
    }

    boolean awaits(JournalEntry entry) {
        return keepsJournal && !isAnswered(entry);
    }

    boolean has(JournalEntry entry) {
        return isAnswered(entry) && refusalOf(entry).isEmpty();
    }

    Optional<Problem> refusalOf(JournalEntry entry) {
        return Optional.ofNullable(answers.get(EntryKey.of(entry))).flatMap(Answer::refusal);
    }

    /** Sends some of these entries that the node lacks, unless it has not answered the last ones yet. */
    void send(Iterable<JournalEntry> wanted, Supplier<byte[]> token) {
        if (!hasSentRecent || !onTheirWay.isEmpty()) {
            return;
        }
        List<JournalEntry> batch = new ArrayList<>();
        long bytes = 0;
        for (JournalEntry entry : wanted) {
            if (awaits(entry)) {
                batch.add(entry);
                bytes += entry.getSerializedSize();
            }
            if (batch.size() == JournalRules.MAX_ENTRIES_IN_A_WRITE || bytes > MAX_WRITE_BYTES) {
                break;
            }
        }
        if (!batch.isEmpty()) {
            onTheirWay = batch;
            session.writeJournal(++lastWrite, token.get(), batch);
        }
    }

    /** Takes a receipt, and returns whether the node is ready for more at once. */
    boolean answered(JournalReceipt receipt) {
        if (receipt.getId() != lastWrite) {
            return false;
        }
        Map<Integer, RefusedEntry> refused = new HashMap<>();
        receipt.getRefusedList().forEach(each -> refused.put(each.getIndex(), each));
        boolean isReady = true;
        for (int index = 0; index < onTheirWay.size(); index++) {
            RefusedEntry refusal = refused.get(index);
            if (refusal != null && refusal.getReason() == EntryRefusal.ENTRY_REFUSAL_TOO_FREQUENT) {
                isReady = false;
            } else {
                note(
                        onTheirWay.get(index),
                        Optional.ofNullable(refusal).map(why -> Problem.verbatim(KeyText.escaped(why.getText()))));
            }
        }
        onTheirWay = List.of();
        return isReady;
    }
}
