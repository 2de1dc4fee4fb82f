package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventFormatter;
import io.ticketing.app.archive.EventLine;
import io.ticketing.app.export.FormulaEscaper;
import io.ticketing.app.table.EventColumns;
import io.ticketing.app.ui.kit.Clipboards;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.words.Texts;
import java.util.stream.Collectors;
import javafx.collections.ObservableList;
import javafx.scene.control.SelectionMode;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;

/** A table with a row for each event, and rows that mark missed events and outages. */
final class EventTable extends LiveTable<EventLine> {
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final Texts texts = Texts.forPackageOf(EventTable.class);
    private final EventFormatter formatter = new EventFormatter();

    EventTable(EventColumns columns, ObservableList<EventLine> lines) {
        super("events-table", columns, lines);
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        setAccessibleText(texts.text("title"));
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event)) {
                copySelected();
            }
        });
        rowState("gap", line -> !(line instanceof EventLine.OfEvent));
    }

    void copySelected() {
        Clipboards.copy(getSelectionModel().getSelectedItems().stream()
                .map(line -> FormulaEscaper.escaped(formatter.line(line, names())))
                .collect(Collectors.joining("\n")));
    }
}
