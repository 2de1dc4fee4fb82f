package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.JournalRules;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Sends the operator's notes, and keeps each text until a node has it. Use it only on the JavaFX thread. */
public final class NotesViewModel {
    private static final int MAX_DRAFTS = 100;

    private final Texts texts = Texts.forPackageOf(NotesViewModel.class);
    private final Consumer<Intent> intents;
    private final Executor fx;
    private final Notifier notifier;

    /** The unconfirmed notes by their ids. An incident has at most one. */
    private final Map<String, Draft> drafts = new BoundedMap<>(MAX_DRAFTS, true);

    private record Draft(String id, NoteTopic topic, String text) {}

    public NotesViewModel(Consumer<Intent> intents, Executor fx, Notifier notifier) {
        this.intents = intents;
        this.fx = fx;
        this.notifier = notifier;
    }

    /** Returns the text of a note on this incident that has failed, or is on its way. */
    Optional<String> draftOf(NoteTopic topic) {
        return find(topic).map(Draft::text);
    }

    private Optional<Draft> find(NoteTopic topic) {
        return drafts.values().stream()
                .filter(draft -> draft.topic().isSameAs(topic))
                .findFirst();
    }

    /** Says by how much a text is too long, or returns an empty string. */
    String excessOf(String typed) {
        long length = typed.strip().codePoints().count();
        return length > JournalRules.MAX_NOTE_LENGTH
                ? texts.text("note.long", length, JournalRules.MAX_NOTE_LENGTH)
                : "";
    }

    boolean canSend(String typed) {
        return !typed.isBlank() && excessOf(typed).isEmpty();
    }

    /**
     * Sends a note.
     *
     * @param refused shows why the note has failed. It returns false if its form has been closed, and a notice then does that
     */
    void send(NoteTopic topic, String typed, Runnable shared, Predicate<String> refused) {
        String text = typed.strip();
        Optional<Draft> earlier = find(topic);
        earlier.map(Draft::id).ifPresent(drafts::remove);
        // An unconfirmed note may have arrived, so the same text keeps its id.
        Draft draft = earlier.filter(known -> known.text().equals(text))
                .orElseGet(() -> new Draft(UUID.randomUUID().toString(), topic, text));
        drafts.put(draft.id(), draft);
        Consumer<Optional<Problem>> answer = failure -> {
            if (failure.isEmpty()) {
                drafts.remove(draft.id());
                shared.run();
            } else if (!refused.test(Texts.localized(failure.get()))) {
                notifier.warn(texts.text("note.failed", Texts.localized(failure.get()), KeyText.escaped(text)));
            }
        };
        intents.accept(new Intent.AddNote(
                topic.server(), draft.id(), topic.about(), text, failure -> fx.execute(() -> answer.accept(failure))));
    }
}
