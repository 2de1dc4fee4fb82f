package io.ticketing.app.console.views.overview.answers;

import io.ticketing.app.console.kit.ClickGuard;
import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.JournalRules;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.stage.Window;

/**
 * Asks for a note on an incident, and stays open until a node has it. It is no part of the card, which may go while somebody
 * types. Use it only on the JavaFX thread.
 */
public final class NoteDialog {
    private static final double WIDTH = 560;

    private final Texts texts = Texts.forPackageOf(NoteDialog.class);
    private final NoteTopic topic;
    private final NotesViewModel model;
    private final ConsoleDialog dialog;
    private final TextField text = new TextField();
    private final Label problem = Labels.note("note-problem", "problem");
    private final Button share;

    private NoteDialog(Window owner, NoteTopic topic, NotesViewModel model) {
        this.topic = topic;
        this.model = model;
        this.dialog = new ConsoleDialog(owner, "note", texts.text("note.title", topic.subject(), topic.began()));
        this.share = ClickGuard.protect(dialog.addDefault("note-share", texts.text("note.share"), this::share));
        dialog.addCancel("note-cancel", texts.text("cancel"));
        text.setId("note-text");
        text.setAccessibleText(texts.text("note.name"));
        text.setPromptText(texts.text("note.prompt", JournalRules.MAX_NOTE_LENGTH));
        text.textProperty().subscribe(typed -> showReady(model.excessOf(typed)));
        dialog.setContent(
                WIDTH,
                text,
                Labels.paragraph(texts.text("note.readers")),
                Labels.paragraph(topic.isRecorded() ? "" : texts.text("note.unrecorded")),
                problem);
    }

    /** Opens the dialog with the proposed text, or with that of a note which has failed. */
    public static void show(Window owner, NoteTopic topic, String proposed, NotesViewModel model) {
        NoteDialog asking = new NoteDialog(owner, topic, model);
        asking.text.setText(model.draftOf(topic).orElse(proposed));
        asking.dialog.show(asking.text);
    }

    private void showReady(String whyNot) {
        text.setEditable(true);
        share.setDisable(!model.canSend(text.getText()));
        problem.setText(whyNot);
        if (dialog.isShowing()) {
            dialog.growToFit();
        }
    }

    private void share() {
        // The focus must not pass from the disabled button to Cancel.
        text.requestFocus();
        text.setEditable(false);
        share.setDisable(true);
        problem.setText("");
        model.send(topic, text.getText(), dialog::close, why -> {
            showReady(why);
            return dialog.isShowing();
        });
    }
}
