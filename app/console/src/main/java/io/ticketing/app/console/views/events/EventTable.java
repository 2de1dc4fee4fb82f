package io.ticketing.app.console.views.events;

import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.output.export.FormulaEscaper;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ResumedWaits;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import javafx.util.Callback;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** A table with a row for each request or for each raw event, and rows that mark missed events and outages. */
final class EventTable extends LiveTable<EventRow> {
    private static final KeyCombination COPY = new KeyCodeCombination(KeyCode.C, KeyCombination.SHORTCUT_DOWN);

    private static final PseudoClass STILL_HELD = PseudoClass.getPseudoClass("still-held");

    private static final Map<PseudoClass, Set<Outcome>> TINTS = Map.of(
            PseudoClass.getPseudoClass("expired"), EnumSet.of(Outcome.EXPIRED, Outcome.FORCED),
            PseudoClass.getPseudoClass("waiting"), EnumSet.of(Outcome.WAITING),
            PseudoClass.getPseudoClass("failed"),
                    EnumSet.of(
                            Outcome.TIMED_OUT,
                            Outcome.BUSY,
                            Outcome.DISCONNECTED,
                            Outcome.WRONG_TOKEN,
                            Outcome.WRONG_KEYS,
                            Outcome.NOT_HELD,
                            Outcome.UNDELIVERED));

    private final BiFunction<EventRow, NameLookup, String> copiedText;

    private <V> EventTable(
            Columns<V> columns,
            String clientColumn,
            ObservableList<EventRow> rows,
            Function<EventRow, V> value,
            LongSupplier nanoTime,
            BiFunction<EventRow, NameLookup, String> copiedText) {
        super("events-table", columns, rows, value, nanoTime);
        this.copiedText = copiedText;
        getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        setAccessibleText(Texts.forPackageOf(EventTable.class).text("title"));
        // Otherwise the table demands the height of its placeholder, and takes that space from the bar above.
        setMinHeight(0);
        addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (COPY.match(event)) {
                copySelected();
            }
        });
        rowState("gap", EventRow::isMarker);
        link("key", EventRow::keyLink);
        link(clientColumn, EventRow::clientLink);
    }

    /** Creates a table with a row for each event. */
    static EventTable ofRawEvents(ObservableList<EventRow> rows) {
        EventFormatter formatter = new EventFormatter();
        return new EventTable(
                EventColumns.ALL,
                "address",
                rows,
                EventRow::line,
                () -> 0,
                (row, names) -> formatter.line(row.line(), names));
    }

    /**
     * Creates a table with a row for each request.
     *
     * @param nanoTime the instant up to which running waits are counted
     */
    static EventTable ofRequests(
            ObservableList<EventRow> rows,
            ResumedWaits resumed,
            Predicate<EventRow> isLowerBound,
            Predicate<EventRow> isStillHeld,
            LongSupplier nanoTime) {
        RequestRowColumns columns = new RequestRowColumns(resumed, isStillHeld);
        EventTable table = new EventTable(
                columns,
                "client",
                rows,
                row -> row,
                nanoTime,
                (row, names) -> columns.line(row, nanoTime.getAsLong(), names));
        table.decorate("outcome", EventTable::markOutcome);
        table.decorate("waited", (cell, row) -> LowerBounds.mark(cell, isLowerBound.test(row)));
        table.decorate("held", (cell, row) -> cell.pseudoClassStateChanged(STILL_HELD, isStillHeld.test(row)));
        Callback<TableView<EventRow>, TableRow<EventRow>> plainRows = table.getRowFactory();
        table.setRowFactory(view -> {
            TableRow<EventRow> row = plainRows.call(view);
            // A skin creates its cells from the table's columns, so the row must already know its table.
            row.tableViewProperty().addListener((_, _, owner) -> {
                if (owner != null && row.getSkin() == null) {
                    row.setSkin(new MarkerRowSkin(row));
                }
            });
            return row;
        });
        return table;
    }

    private static void markOutcome(LiveCell<EventRow> cell, EventRow row) {
        cell.icon(row.isMarker() ? null : iconOf(row.outcome()), "outcome-icon");
        TINTS.forEach((tint, outcomes) ->
                cell.pseudoClassStateChanged(tint, !row.isMarker() && outcomes.contains(row.outcome())));
    }

    private static Ikon iconOf(Outcome outcome) {
        return switch (outcome) {
            case PENDING -> MaterialDesignD.DOTS_HORIZONTAL;
            case WAITING -> MaterialDesignT.TIMER_SAND;
            case UNKNOWN -> MaterialDesignH.HELP_CIRCLE_OUTLINE;
            case ASKED_AGAIN -> MaterialDesignR.REPLAY;
            case GRANTED -> MaterialDesignL.LOCK_OUTLINE;
            case RELEASED -> MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
            case FORCED, RELEASED_ELSEWHERE -> MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE;
            case KEEP_ALIVE -> MaterialDesignL.LAN_CONNECT;
            case TIMED_OUT -> MaterialDesignT.TIMER_OFF_OUTLINE;
            case EXPIRED -> MaterialDesignC.CLOCK_ALERT_OUTLINE;
            case DISCONNECTED, UNDELIVERED -> MaterialDesignL.LAN_DISCONNECT;
            case REFUSED_TRY, BUSY, WRONG_TOKEN, WRONG_KEYS, NOT_HELD -> MaterialDesignC.CANCEL;
        };
    }

    /** Returns the names of services and hosts that this table shows. */
    NameLookup lookup() {
        return names();
    }

    void copySelected() {
        if (!getSelectionModel().isEmpty()) {
            Clipboards.copy(getSelectionModel().getSelectedItems().stream()
                    .map(row -> FormulaEscaper.escaped(copiedText.apply(row, names())))
                    .collect(Collectors.joining("\n")));
        }
    }
}
