package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.views.overview.answers.NoteDialog;
import io.ticketing.app.console.views.overview.answers.NoteTopic;
import io.ticketing.app.console.views.overview.answers.NotesViewModel;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows the notes on an open or a past incident, with the links that add one. It takes no space for a finding alone. */
final class NotesPane extends VBox {
    private static final int ON_CARD = 3;
    private static final int IN_DETAILS = 100;

    private final Texts texts = Texts.forPackageOf(NotesPane.class);
    private final Optional<NotesViewModel> writer;
    private final NoteList list = new NoteList();
    private final Hyperlink take = link("note-take", "notes.take", () -> write(texts.text("notes.take.text")));
    private final Hyperlink add = link("note-add", "notes.add", () -> write(""));
    private final HBox links = new HBox(take, add);
    private Optional<NoteTopic> topic = Optional.empty();

    /** Creates the pane. Without a writer, as in a replay, it only shows notes. */
    NotesPane(Optional<NotesViewModel> writer) {
        this.writer = writer;
        getStyleClass().add("notes-pane");
        links.getStyleClass().add("note-links");
        links.managedProperty().bind(links.visibleProperty());
        take.managedProperty().bind(take.visibleProperty());
        setVisible(false);
        managedProperty().bind(visibleProperty());
        getChildren().addAll(links, list);
    }

    private Hyperlink link(String id, String name, Runnable action) {
        Hyperlink link = new Hyperlink(texts.text(name));
        link.setId(id);
        link.getStyleClass().add("link");
        link.setMinWidth(USE_PREF_SIZE);
        link.setOnAction(_ -> action.run());
        return link;
    }

    void show(Trouble trouble, OverviewSnapshot snapshot, boolean isDetailed) {
        topic = trouble.incident()
                .filter(_ ->
                        writer.isPresent() && !snapshot.state().safeguards().readOnly())
                .flatMap(incident -> NoteTopic.of(incident, snapshot.state(), snapshot.rows()));
        list.show(trouble.notes(), isDetailed ? IN_DETAILS : ON_CARD, snapshot.rows());
        links.setVisible(topic.isPresent());
        take.setVisible(trouble.isOpenIncident());
        setVisible(list.isVisible() || links.isVisible());
    }

    private void write(String proposed) {
        NoteDialog.show(getScene().getWindow(), topic.orElseThrow(), proposed, writer.orElseThrow());
    }
}
