package io.ticketing.app.ui.alarms;

import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmWords;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.words.Texts;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;

/** A row for each alarm; a click, or Enter, leads to what it is about. */
final class AlarmsTable extends TableView<AlarmRow> {
    private static final double ROW_HEIGHT = 24;

    private final AlarmsViewModel model;
    private final LiveCells cells;

    AlarmsTable(AlarmsViewModel model, LongSupplier nanoTime, Texts texts, Consumer<Alarm> open) {
        this.model = model;
        this.cells = new LiveCells(nanoTime);
        getStyleClass().addAll("alarms-table", "dense");
        setId("alarms-table");
        setFixedCellSize(ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setItems(model.shown());
        setRowFactory(_ -> row(open));
        AlarmWords words = new AlarmWords();
        for (AlarmColumn column : AlarmColumn.values()) {
            addColumn(column, texts, words);
        }
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            AlarmRow chosen = getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && chosen != null) {
                open.accept(chosen.alarm());
                event.consume();
            }
        });
    }

    private static TableRow<AlarmRow> row(Consumer<Alarm> open) {
        TableRow<AlarmRow> row = new TableRow<>();
        row.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && row.getItem() != null) {
                open.accept(row.getItem().alarm());
            }
        });
        return row;
    }

    private void addColumn(AlarmColumn column, Texts texts, AlarmWords words) {
        TableColumn<AlarmRow, AlarmRow> added = new TableColumn<>(texts.text("column." + column));
        added.setPrefWidth(column.prefWidth());
        added.setMinWidth(column.minWidth());
        added.setSortable(false);
        added.setReorderable(false);
        added.setCellValueFactory(features -> features.getValue().self());
        added.setCellFactory(_ -> new AlarmCell(column, texts, words, cells));
        getColumns().add(added);
    }

    /** Takes what is new; the selection stays with its alarm. */
    void tick(long nowNanos) {
        AlarmRow chosen = getSelectionModel().getSelectedItem();
        model.tick();
        if (getSelectionModel().getSelectedItem() != chosen) {
            getSelectionModel().clearSelection();
            getSelectionModel().select(model.shown().indexOf(chosen));
        }
        cells.renderAll(nowNanos);
    }
}
