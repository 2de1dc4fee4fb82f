package io.ticketing.app.ui.events;

import io.ticketing.app.archive.Archive;
import io.ticketing.app.table.EventColumns;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.kit.Toolbar;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/** Shows the events on disk that match the filter. */
final class ArchivePane extends BorderPane {
    private static final double BYTES_PER_MEBIBYTE = 1024.0 * 1024;

    private final Texts texts = Texts.forPackageOf(ArchivePane.class);
    private final ArchiveViewModel model;
    private final EventTable table;
    private final Label note = Labels.of("", "hint");
    private final Label problems = Labels.paragraph("", "problem");
    private final Button older;
    private int shownBefore;
    private final EmptyView empty = new EmptyView(MaterialDesignH.HARDDISK, texts, "disk.none");

    ArchivePane(ArchiveViewModel model, EventsViewModel events) {
        this.model = model;
        this.table = new EventTable(EventColumns.ARCHIVED, model.shown());
        table.setId("archive-table");
        table.setPlaceholder(empty);
        this.older = button("older", MaterialDesignA.ARROW_UP, this::showOlder);
        note.setId("archive-note");
        note.setMinWidth(0);
        Toolbar bar = new Toolbar(
                EventsView.textFilter(texts, events.filterProperty()),
                note,
                older,
                button("again", MaterialDesignR.REFRESH, model::search),
                button("copy", MaterialDesignC.CONTENT_COPY, table::copySelected));
        setTop(new VBox(bar, problems));
        setCenter(table);
        model.foundProperty().addListener(_ -> showResult());
        Retranslation.onLanguageChange(this, this::showResult);
        showResult();
    }

    private Button button(String name, Ikon icon, Runnable action) {
        return Buttons.of("archive-" + name, texts.text(name), icon, action);
    }

    private void showOlder() {
        shownBefore = model.shown().size();
        model.searchOlder();
    }

    private void showResult() {
        older.setDisable(!model.hasOlder());
        model.foundProperty().get().ifPresentOrElse(this::showResult, () -> {
            note.setText(texts.text("disk.searching"));
            empty.showMessage(texts.text("disk.searching"), "");
        });
    }

    private void showResult(Archive.SearchResult result) {
        String size = Formats.count((long) Math.ceil(result.bytes() / BYTES_PER_MEBIBYTE));
        String lines = Formats.count(result.lines().size());
        note.setText(texts.text(
                !result.hasMore() ? "disk.all" : model.hasOlder() ? "disk.newest" : "disk.most", lines, size));
        problems.setText(result.problems().stream().map(Texts::localized).collect(Collectors.joining("\n")));
        String why = result.bytes() == 0 ? "disk.nothing" : "disk.none";
        empty.showMessage(texts.text(why + ".title"), texts.text(why + ".text", model.folder()));
        table.scrollTo(Math.max(0, result.lines().size() - Math.max(1, shownBefore)));
        shownBefore = 0;
    }
}
