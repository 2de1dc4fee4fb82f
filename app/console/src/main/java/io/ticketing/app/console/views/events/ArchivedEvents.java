package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.archive.Archive;
import io.ticketing.app.operations.state.ResumedWaits;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableBooleanValue;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** The table of the events on disk, below a line that sums up the search. Use this class only on the JavaFX thread. */
final class ArchivedEvents extends BorderPane {

    private final Texts texts = Texts.forPackageOf(ArchivedEvents.class);
    private final ArchiveViewModel model;
    private final EventPane pane;
    private final Label note = Labels.wrapped("", "hint");
    private final Label problems = Labels.paragraph("", "problem");
    private final Button older = Buttons.of("archive-older", texts.text("older"), this::showOlder);
    private final GapNote gaps = new GapNote();
    private int shownBefore;

    ArchivedEvents(ArchiveViewModel model, ObservableBooleanValue raw) {
        this.model = model;
        this.pane = new EventPane(raw, this::createTable, _ -> "");
        note.setId("archive-note");
        HBox summary = Panes.row(8, note, Panes.spacer(), older);
        setMinSize(0, 0);
        setTop(Panes.column("archive-summary", 0, summary, problems));
        setCenter(pane);
        setBottom(gaps.node());
        pane.showTable();
        model.foundProperty().addListener((_, _, _) -> showResult());
        Retranslation.onLanguageChange(this, this::showResult);
        showResult();
    }

    private EventTable createTable(boolean isRaw) {
        EventTable table = isRaw
                ? EventTable.ofRawEvents(model.rows(true), true)
                : EventTable.ofRequests(model.rows(false), true, new ResumedWaits(), _ -> false, _ -> false, () -> 0);
        table.setId("archive-table");
        table.setPlaceholder(new EmptyView(MaterialDesignH.HARDDISK, texts, "unmatched"));
        return table;
    }

    Button searchAgainButton() {
        return EventControls.shownWith(
                this, Buttons.icon("archive-again", texts.text("again"), MaterialDesignR.REFRESH, model::search));
    }

    void copySelected() {
        pane.table().copySelected();
    }

    private void showOlder() {
        shownBefore = pane.table().getItems().size();
        model.searchOlder();
    }

    private void showResult() {
        older.setDisable(!model.hasOlder());
        gaps.show(model.gaps());
        model.foundProperty().get().ifPresentOrElse(this::showResult, () -> {
            note.setText(texts.text("disk.searching"));
            showEmpty(texts.text("disk.searching"), "");
        });
    }

    private void showResult(Archive.SearchResult result) {
        int rows = pane.table().getItems().size();
        String size = Formats.size(result.bytes());
        String summary = !result.hasMore() ? "disk.all" : model.hasOlder() ? "disk.newest" : "disk.most";
        note.setText(texts.text(summary, Formats.count(rows), size));
        problems.setText(result.problems().stream().map(Texts::localized).collect(Collectors.joining("\n")));
        String why = result.bytes() == 0 ? "disk.nothing" : "disk.none";
        showEmpty(texts.text(why + ".title"), texts.text(why + ".text", model.folder()));
        pane.table().scrollTo(Math.max(0, rows - Math.max(1, shownBefore)));
        shownBefore = 0;
    }

    private void showEmpty(String title, String explanation) {
        ((EmptyView) pane.table().getPlaceholder()).showMessage(title, explanation);
    }
}
