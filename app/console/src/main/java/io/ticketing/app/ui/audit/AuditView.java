package io.ticketing.app.ui.audit;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.words.Texts;
import java.util.List;
import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** Who did what, when, and what came of it; to be exported. */
public final class AuditView extends BorderPane {
    private final Texts texts = Texts.beside(AuditView.class);
    private final AuditViewModel model;
    private final Runnable export;
    private final Label note = new Label();

    /**
     * A view of this; it is read when the view comes up.
     *
     * @param export what the button for that does
     */
    public AuditView(AuditViewModel model, Runnable export) {
        this.model = model;
        this.export = export;
        getStyleClass().add("audit-view");
        setTop(head());
        setCenter(table());
        note.setId("audit-note");
        note.setWrapText(true);
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        model.noteProperty().addListener((_, _, said) -> note.setText(words(said)));
        Retranslation.whenDone(
                this, () -> note.setText(words(model.noteProperty().get())));
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null) {
                model.refresh();
            }
        });
    }

    /** What can be exported. */
    public List<Exportable> exports() {
        return List.of(new Exportable.Table("audit", model::captured));
    }

    private Region head() {
        Label title = new Label(texts.text("title"));
        title.getStyleClass().add("view-title");
        Label where = new Label();
        where.textProperty()
                .bind(Bindings.createStringBinding(() -> texts.text("where", model.path()), Languages.spoken()));
        where.getStyleClass().add("hint");
        where.setMinWidth(0);
        Region space = new Region();
        HBox.setHgrow(space, Priority.ALWAYS);
        Button refresh = new Button(texts.text("refresh"), Icons.of(MaterialDesignR.REFRESH));
        refresh.setId("audit-refresh");
        refresh.setMinWidth(Region.USE_PREF_SIZE);
        refresh.setOnAction(_ -> model.refresh());
        Button exporting = new Button(texts.text("export"), Icons.of(MaterialDesignE.EXPORT));
        exporting.setMinWidth(Region.USE_PREF_SIZE);
        exporting.setOnAction(_ -> export.run());
        HBox bar = new HBox(8, where, space, refresh, exporting);
        bar.setAlignment(Pos.CENTER_LEFT);
        VBox head = new VBox(6, title, bar, note);
        head.getStyleClass().add("form-pane");
        return head;
    }

    private TableView<AuditRow> table() {
        LiveTable<AuditRow> table = new LiveTable<>("audit-table", new AuditColumns(), model.rows());
        table.sortInPlace();
        EmptyView empty = new EmptyView(MaterialDesignC.CLIPBOARD_TEXT_CLOCK_OUTLINE, "", () -> {});
        empty.say(texts.text("none.title"), texts.text("none.text"));
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        return table;
    }

    private String words(AuditViewModel.Note said) {
        return switch (said) {
            case AuditViewModel.Note.Nothing _ -> "";
            case AuditViewModel.Note.Unreadable unreadable -> texts.text("unreadable", unreadable.lines());
            case AuditViewModel.Note.Longer _ -> texts.text("longer");
            case AuditViewModel.Note.Failed failed -> texts.text("failed", failed.cause());
        };
    }
}
