package io.ticketing.app.ui.events;

import io.ticketing.app.archive.EventLine;
import io.ticketing.app.archive.EventWords;
import io.ticketing.app.insight.Subjects;
import io.ticketing.app.ui.kit.Clipboards;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedEvent;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/** Events and gaps, a line each. */
final class EventTable extends TableView<EventLine> {
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private final Texts texts = Texts.beside(EventTable.class);
    private final EventWords words = new EventWords();

    /**
     * A table of these lines.
     *
     * @param time how the time of an event is written
     */
    EventTable(ObservableList<EventLine> lines, double timeWidth, Function<Long, String> time) {
        getStyleClass().addAll("events-table", "dense");
        setFixedCellSize(22);
        setItems(lines);
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        setAccessibleText(texts.text("title"));
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event)) {
                copySelected();
            }
        });
        add("time", timeWidth, "mono", event -> time.apply(event.wallMillis()));
        add("row", 48, "row-cell", words::row);
        add("key", 170, "plain", words::keys);
        WholeNumbers.fit(this, add("token", 90, "mono", words::token));
        WholeNumbers.fit(this, add("what", 300, "plain", words::what));
        column("owner", 72, line -> owner(line, Formats::shortOwner), OwnerCell::new);
        add("address", 140, "plain", ObservedEvent::address);
    }

    /** With a column that says who told each event. */
    EventTable withNodes() {
        column("node", 110, "plain", line -> line instanceof EventLine.Happened happened ? happened.node() : "");
        return this;
    }

    private TableColumn<EventLine, String> add(
            String name, double width, String styleClass, Function<ObservedEvent, String> value) {
        return column(name, width, styleClass, line -> switch (line) {
            case EventLine.Happened(ObservedEvent event, var _) -> value.apply(event);
            case EventLine.Gap _, EventLine.Source _, EventLine.Began _ -> name.equals("what") ? words.line(line) : "";
        });
    }

    private static String owner(EventLine line, LongFunction<String> words) {
        return line instanceof EventLine.Happened(ObservedEvent event, var _) && event.owner() != 0
                ? words.apply(event.owner())
                : "";
    }

    private TableColumn<EventLine, String> column(
            String name, double width, String styleClass, Function<EventLine, String> value) {
        return column(name, width, value, () -> new EventCell(styleClass));
    }

    private TableColumn<EventLine, String> column(
            String name, double width, Function<EventLine, String> value, Supplier<? extends EventCell> cell) {
        TableColumn<EventLine, String> column = new TableColumn<>(texts.text("column." + name));
        column.setPrefWidth(width);
        column.setSortable(false);
        column.setCellValueFactory(features -> new ReadOnlyStringWrapper(value.apply(features.getValue())));
        column.setCellFactory(_ -> cell.get());
        getColumns().add(column);
        return column;
    }

    void copySelected() {
        Clipboards.copy(
                getSelectionModel().getSelectedItems().stream().map(words::line).collect(Collectors.joining("\n")));
    }

    /** A cell that tells a gap from an event. */
    private static class EventCell extends TableCell<EventLine, String> {
        private static final PseudoClass GAP = PseudoClass.getPseudoClass("gap");

        EventCell(String styleClass) {
            getStyleClass().add(styleClass);
        }

        @Override
        protected void updateItem(@Nullable String text, boolean empty) {
            super.updateItem(text, empty);
            setText(empty ? null : text);
            EventLine line = getTableRow() == null ? null : getTableRow().getItem();
            pseudoClassStateChanged(GAP, line != null && !(line instanceof EventLine.Happened));
        }
    }

    /** The owner, short; complete in its hint. */
    private static final class OwnerCell extends EventCell {
        private final Tooltip hint = new Tooltip();

        OwnerCell() {
            super("mono");
        }

        @Override
        protected void updateItem(@Nullable String text, boolean empty) {
            super.updateItem(text, empty);
            EventLine line =
                    empty || getTableRow() == null ? null : getTableRow().getItem();
            hint.setText(line == null ? "" : owner(line, Subjects::exactOwner));
            setTooltip(hint.getText().isEmpty() ? null : hint);
        }
    }
}
