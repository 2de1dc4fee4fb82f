package io.ticketing.app.operations.action;

import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Writes the operator's notes to the journal, and answers each within seconds. A note that has failed is not offered again,
 * because its writer may have reworded it. Use this class only on the thread of the {@link IntentRunner}.
 */
final class NoteSharing {
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private final Executor later;

    /**
     * Creates an instance.
     *
     * @param later runs a task on this thread after a short pause
     */
    NoteSharing(LongSupplier nanoTime, Executor later) {
        this.nanoTime = nanoTime;
        this.later = later;
    }

    void share(Intent.AddNote note, String operator, JournalLink link, Nodes nodes) {
        Journal journal = link.journal();
        if (!journal.hasClock() || nodes.all().stream().noneMatch(NodeState::isLive)) {
            note.answer().accept(Optional.of(AppProblem.of("note.unconnected")));
            return;
        }
        long nowNanos = nanoTime.getAsLong();
        JournalEntry entry = JournalEntry.newBuilder()
                .setId(note.id())
                .setWrittenMillis(journal.clock().wallMillisAt(nowNanos))
                .setNote(IncidentNote.encode(note.about(), operator, note.text(), journal.clock()))
                .build();
        link.write(List.of(entry));
        follow(entry, link, nowNanos, note.answer());
    }

    /**
     * One node is enough, so one that hangs delays nothing. The link and the judge bring the note to the others. Receipts
     * count too, because a node lists a new entry only after it has sent its month.
     */
    private void follow(JournalEntry entry, JournalLink link, long sentNanos, Consumer<Optional<Problem>> answer) {
        JournalLink.Delivery delivery = link.deliveryOf(entry);
        if (delivery instanceof JournalLink.Delivery.Stored
                || link.journal().find(EntryKey.of(entry)).isPresent()) {
            answer.accept(Optional.empty());
        } else if (delivery instanceof JournalLink.Delivery.Refused(Problem why)) {
            link.withdraw(entry);
            answer.accept(Optional.of(AppProblem.of("note.refused", why)));
        } else if (nanoTime.getAsLong() - sentNanos >= PATIENCE_NANOS) {
            link.withdraw(entry);
            answer.accept(Optional.of(AppProblem.of("note.unanswered")));
        } else {
            later.execute(() -> follow(entry, link, sentNanos, answer));
        }
    }
}
