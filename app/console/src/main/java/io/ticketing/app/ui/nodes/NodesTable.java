package io.ticketing.app.ui.nodes;

import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.ui.kit.WholeNumbers;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.HostPort;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import javafx.collections.ListChangeListener;
import javafx.css.PseudoClass;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;

/** A line for each node, of which one may be selected to look at. */
final class NodesTable extends TableView<NodeLine> {
    private static final double ROW_HEIGHT = 42;
    private static final double HEADER_SHARE_OF_ROW = 0.67;

    private final NodesViewModel model;
    private final LiveCells cells;
    private final Set<NodeTableRow> rows = Collections.newSetFromMap(new IdentityHashMap<>());

    NodesTable(NodesViewModel model, LongSupplier nanoTime, Texts texts) {
        this.model = model;
        this.cells = new LiveCells(nanoTime);
        getStyleClass().addAll("nodes-table", "dense");
        setId("nodes-table");
        setFixedCellSize(ROW_HEIGHT);
        setItems(model.lines());
        setRowFactory(_ -> new NodeTableRow());
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_LAST_COLUMN);
        NodeWords words = new NodeWords(texts);
        for (NodeColumn column : NodeColumn.values()) {
            addColumn(column, words, texts);
        }
        fitToLines();
        fixedCellSizeProperty().addListener(_ -> fitToLines());
        model.lines().addListener((ListChangeListener<NodeLine>) _ -> fitToLines());
        followSelection();
    }

    private void addColumn(NodeColumn column, NodeWords words, Texts texts) {
        TableColumn<NodeLine, NodeLine> added = new TableColumn<>(texts.text("column." + column));
        added.setId("node-" + column.name());
        added.setPrefWidth(column.prefWidth());
        added.setMinWidth(column.prefWidth() * 0.8);
        added.setSortable(false);
        added.setReorderable(false);
        added.setCellValueFactory(features -> features.getValue().self());
        added.setCellFactory(_ -> new NodeCell(column, words, cells));
        if (column == NodeColumn.ROLE) {
            WholeNumbers.fit(this, added);
        }
        getColumns().add(added);
    }

    /** As high as its lines, which are few. */
    private void fitToLines() {
        double height = getFixedCellSize()
                        * (HEADER_SHARE_OF_ROW + Math.max(1, model.lines().size()))
                + 2;
        setMinHeight(height);
        setPrefHeight(height);
        setMaxHeight(height);
    }

    private void followSelection() {
        getSelectionModel().selectedItemProperty().addListener((_, _, line) -> {
            if (line != null) {
                model.selectedProperty().set(line.id());
            }
        });
        model.selectedProperty().addListener((_, _, id) -> select(id));
        model.lines().addListener((ListChangeListener<NodeLine>)
                _ -> select(model.selectedProperty().get()));
    }

    private void select(@Nullable HostPort id) {
        NodeLine now = getSelectionModel().getSelectedItem();
        if (Objects.equals(now == null ? null : now.id(), id)) {
            return;
        }
        model.selectedLine().ifPresentOrElse(getSelectionModel()::select, getSelectionModel()::clearSelection);
    }

    void render(long nowNanos) {
        cells.renderAll(nowNanos);
        List.copyOf(rows).forEach(NodeTableRow::show);
    }

    /** Greys a node whose figures are not of now. */
    private final class NodeTableRow extends TableRow<NodeLine> {
        private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");
        private static final PseudoClass LEADS = PseudoClass.getPseudoClass("leads");
        private static final PseudoClass DIFFERS = PseudoClass.getPseudoClass("differs");

        @Override
        protected void updateItem(@Nullable NodeLine line, boolean empty) {
            super.updateItem(line, empty);
            if (line == null || empty) {
                rows.remove(this);
            } else {
                rows.add(this);
            }
            show();
        }

        void show() {
            NodeLine line = getItem();
            pseudoClassStateChanged(STALE, line != null && !line.row().node().isLive());
            pseudoClassStateChanged(LEADS, line != null && line.row().leads());
            pseudoClassStateChanged(DIFFERS, line != null && line.row().differs());
        }
    }
}
