package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.Subject;
import io.ticketing.app.insight.WaitLink;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.ui.kit.WindowClocks;
import io.ticketing.app.words.Texts;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;

/** A row for each that waits for somebody; a click leads to the key. */
final class WaitTable extends TableView<WaitLink> {
    private static final double ROW_HEIGHT = 24;

    private final LiveCells cells;

    WaitTable(WaitGraphViewModel model, WindowClocks clocks, Texts texts, Consumer<Subject> open) {
        cells = new LiveCells(clocks.shown());
        getStyleClass().addAll("wait-table", "dense");
        setId("wait-table");
        setFixedCellSize(ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setItems(model.links());
        setRowFactory(_ -> row(open));
        WaitWords words = new WaitWords(texts);
        for (WaitColumn column : WaitColumn.values()) {
            addColumn(column, words, model, texts);
        }
        addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> model.touch(clocks.paceNanos()));
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> model.touch(clocks.paceNanos()));
        addEventFilter(KeyEvent.KEY_PRESSED, event -> {
            model.touch(clocks.paceNanos());
            WaitLink link = getSelectionModel().getSelectedItem();
            if (event.getCode() == KeyCode.ENTER && link != null) {
                open.accept(new Subject.OfKey(link.key()));
            }
        });
    }

    private static TableRow<WaitLink> row(Consumer<Subject> open) {
        TableRow<WaitLink> row = new TableRow<>();
        row.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && row.getItem() != null) {
                open.accept(new Subject.OfKey(row.getItem().key()));
            }
        });
        return row;
    }

    private void addColumn(WaitColumn column, WaitWords words, WaitGraphViewModel model, Texts texts) {
        TableColumn<WaitLink, WaitLink> added = new TableColumn<>(texts.text("column." + column));
        added.setPrefWidth(column.prefWidth());
        added.setMinWidth(column.prefWidth() * 0.7);
        added.setSortable(false);
        added.setReorderable(false);
        added.setCellValueFactory(features -> new ReadOnlyObjectWrapper<>(features.getValue()));
        added.setCellFactory(_ -> new WaitCell(column, words, model, cells));
        if (column == WaitColumn.TOKEN) {
            WholeNumbers.fit(this, added);
        }
        getColumns().add(added);
    }

    void render(long nowNanos) {
        cells.renderAll(nowNanos);
    }
}
