package io.ticketing.app.console.views.actions.audit;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** Shows the audit file: who did what, when, and with which outcome. */
public final class AuditView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(AuditView.class);
    private final AuditViewModel model;
    private final Runnable export;
    private final AuditColumns columns = new AuditColumns();
    private final FlowPane details = new FlowPane();
    private final Label note = Labels.note("audit-note", "warning-line");

    /**
     * Creates the view, which reads the file whenever it becomes visible.
     *
     * @param export the action of the export button
     */
    public AuditView(AuditViewModel model, Runnable export) {
        this.model = model;
        this.export = export;
        getStyleClass().add("audit-view");
        setCenter(table());
        setBottom(new VBox(details, footer()));
        model.noteProperty().addListener((_, _, said) -> note.setText(describe(said)));
        Retranslation.onLanguageChange(
                this, () -> note.setText(describe(model.noteProperty().get())));
        sceneProperty().addListener((_, _, _) -> readIfShown());
        visibleProperty().addListener((_, _, _) -> readIfShown());
    }

    private void readIfShown() {
        if (getScene() != null && isVisible()) {
            model.refresh();
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table("audit", model::captured));
    }

    /** Creates the buttons that the enclosing view shows in its toolbar. */
    public List<Button> toolbarButtons() {
        return List.of(
                Buttons.of("audit-refresh", texts.text("refresh"), MaterialDesignR.REFRESH, model::refresh),
                Buttons.of("audit-exporting", texts.text("export"), MaterialDesignE.EXPORT, export));
    }

    private Region footer() {
        Label where = Labels.of("", "hint", Labels.CUT_IN_MIDDLE);
        Retranslation.bind(where.textProperty(), () -> texts.text("where", model.path()));
        return Panes.column("audit-footer", 0, note, where);
    }

    private TableView<AuditRow> table() {
        LiveTable<AuditRow> table = new LiveTable<>("audit-table", columns, model.rows());
        table.sortInPlace();
        table.setMinHeight(0);
        table.setPlaceholder(new EmptyView(MaterialDesignC.CLIPBOARD_TEXT_CLOCK_OUTLINE, texts, "none"));
        table.setAccessibleText(texts.text("title"));
        details.prefWrapLengthProperty().bind(widthProperty().subtract(24));
        details.setId("audit-details");
        details.getStyleClass().addAll("event-details", "event-facts");
        details.managedProperty().bind(details.visibleProperty());
        table.getSelectionModel().selectedItemProperty().subscribe(this::showDetails);
        Retranslation.onLanguageChange(
                this, () -> showDetails(table.getSelectionModel().getSelectedItem()));
        return table;
    }

    /** Shows every field of the selected row in full, because a narrow table hides some columns and cuts others. */
    private void showDetails(@Nullable AuditRow row) {
        details.setVisible(row != null);
        details.getChildren().clear();
        if (row != null) {
            columns.onScreen().forEach(column -> addDetail(columns.title(column.id()), column.text(row, 0)));
            addDetail(texts.text("other.keys"), String.join(", ", row.asked().otherKeys()));
        }
    }

    private void addDetail(String name, String value) {
        if (!value.isEmpty()) {
            Label text = Labels.paragraph(value);
            HBox fact = new HBox(4, Labels.uncut(name, "fact-name"), text);
            fact.setMinWidth(0);
            // A FlowPane gives a part its preferred size, so only a width limit of its own makes the text wrap.
            text.maxWidthProperty().bind(details.widthProperty().multiply(0.75));
            details.getChildren().add(fact);
        }
    }

    private String describe(AuditViewModel.Note said) {
        return switch (said) {
            case AuditViewModel.Note.Nothing _ -> "";
            case AuditViewModel.Note.Unreadable unreadable -> texts.text("unreadable", unreadable.lines());
            case AuditViewModel.Note.FileTruncated _ -> texts.text("longer");
            case AuditViewModel.Note.Failed failed -> texts.text("failed", failed.cause());
        };
    }
}
