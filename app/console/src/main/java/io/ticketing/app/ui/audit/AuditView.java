package io.ticketing.app.ui.audit;

import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.Exportable;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableView;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignE;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** Shows the audit file: who did what, when, and with which outcome. */
public final class AuditView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(AuditView.class);
    private final AuditViewModel model;
    private final Runnable export;
    private final Label note = Labels.note("audit-note");

    /**
     * Creates the view, which reads the file whenever it becomes visible.
     *
     * @param export the action of the export button
     */
    public AuditView(AuditViewModel model, Runnable export) {
        this.model = model;
        this.export = export;
        getStyleClass().add("audit-view");
        setTop(head());
        setCenter(table());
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

    private Region head() {
        Label where = Labels.of("", "hint");
        Retranslation.bind(where.textProperty(), () -> texts.text("where", model.path()));
        where.setMinWidth(0);
        Button refresh = Buttons.of("audit-refresh", texts.text("refresh"), MaterialDesignR.REFRESH, model::refresh);
        Button exporting = Buttons.of("audit-exporting", texts.text("export"), MaterialDesignE.EXPORT, export);
        HBox bar = Panes.row(8, where, Panes.spacer(), refresh, exporting);
        return Panes.column("form-pane", 6, Labels.of(texts.text("title"), "view-title"), bar, note);
    }

    private TableView<AuditRow> table() {
        LiveTable<AuditRow> table = new LiveTable<>("audit-table", new AuditColumns(), model.rows());
        table.sortInPlace();
        table.setPlaceholder(new EmptyView(MaterialDesignC.CLIPBOARD_TEXT_CLOCK_OUTLINE, texts, "none"));
        table.setAccessibleText(texts.text("title"));
        return table;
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
