package io.ticketing.app.ui.audit;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Languages;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Sentences;
import io.ticketing.app.words.Texts;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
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
        TableView<AuditRow> table = table();
        setCenter(table);
        note.setId("audit-note");
        note.setWrapText(true);
        note.managedProperty().bind(note.textProperty().isNotEmpty());
        model.noteProperty().addListener((_, _, said) -> note.setText(words(said)));
        Retranslation.whenDone(this, () -> {
            note.setText(words(model.noteProperty().get()));
            table.refresh();
        });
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
        TableView<AuditRow> table = new TableView<>(model.rows());
        table.setId("audit-table");
        table.getStyleClass().add("dense");
        EmptyView empty = new EmptyView(MaterialDesignC.CLIPBOARD_TEXT_CLOCK_OUTLINE, "", () -> {});
        empty.say(texts.text("none.title"), texts.text("none.text"));
        table.setPlaceholder(empty);
        table.setAccessibleText(texts.text("title"));
        column(table, "time", 200, row -> row.asked().time()).setCellFactory(_ -> new TimeCell());
        column(table, "operator", 90, row -> row.asked().operator());
        column(table, "profile", 120, row -> row.asked().profile());
        column(table, "node", 130, row -> row.asked().node());
        column(table, "action", 100, row -> Sentences.said(row.asked().action()));
        column(table, "key", 160, row -> row.asked().key());
        WholeNumbers.fit(table, column(table, "seen", 110, row -> row.asked().tokenSeen()));
        WholeNumbers.fit(table, column(table, "after", 110, row -> row.last().tokenAfter()));
        column(
                table,
                "outcome",
                120,
                row -> row.isOpen()
                        ? texts.text("open")
                        : Sentences.said(row.last().outcome()));
        column(table, "reason", 160, row -> row.asked().reason());
        column(table, "detail", 220, row -> Sentences.said(row.last().detail()));
        return table;
    }

    private TableColumn<AuditRow, String> column(
            TableView<AuditRow> table, String name, double width, Function<AuditRow, String> text) {
        TableColumn<AuditRow, String> column = new TableColumn<>(texts.text("column." + name));
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        column.setPrefWidth(width);
        table.getColumns().add(column);
        return column;
    }

    private String words(AuditViewModel.Note said) {
        return switch (said) {
            case AuditViewModel.Note.Nothing _ -> "";
            case AuditViewModel.Note.Unreadable unreadable -> texts.text("unreadable", unreadable.lines());
            case AuditViewModel.Note.Longer _ -> texts.text("longer");
            case AuditViewModel.Note.Failed failed -> texts.text("failed", failed.cause());
        };
    }

    /** Sorted as it stands in the file, and shown as the locale writes it. */
    private static final class TimeCell extends TableCell<AuditRow, String> {
        @Override
        protected void updateItem(@Nullable String time, boolean empty) {
            super.updateItem(time, empty);
            setText(time == null || empty ? null : words(time));
        }

        private static String words(String time) {
            try {
                return Formats.dateTime(Instant.parse(time));
            } catch (DateTimeParseException _) {
                return time;
            }
        }
    }
}
