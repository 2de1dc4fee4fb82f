package io.ticketing.app.ui.contention;

import io.ticketing.app.insight.Subject;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.ui.kit.ThemeColours;
import io.ticketing.app.ui.kit.WindowClocks;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.control.Label;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/** A row for each that hurts; a click leads to it. */
final class ContentionTable extends TableView<ContentionRow> {
    private static final double ROW_HEIGHT = 24;

    private final ContentionViewModel model;
    private final WindowClocks clocks;
    private final LiveCells cells;
    private final ThemeColours inks = new ThemeColours();
    private @Nullable Tooltip read;

    /** @param open told which row was chosen */
    ContentionTable(ContentionViewModel model, WindowClocks clocks, Texts texts, Consumer<Subject> open) {
        this.model = model;
        this.clocks = clocks;
        this.cells = new LiveCells(clocks.shown());
        getStyleClass().addAll("contention-table", "dense");
        setId("contention-table");
        setFixedCellSize(ROW_HEIGHT);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);
        setItems(model.shown());
        setRowFactory(_ -> row(open));
        addColumns(new ContentionWords(texts), texts);
        // The model sorts; the table only says by what.
        setSortPolicy(_ -> {
            sortModel();
            return true;
        });
        addEventFilter(KeyEvent.KEY_PRESSED, event -> keyPressed(event, open));
        addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> model.touch(clocks.paceNanos()));
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> model.touch(clocks.paceNanos()));
    }

    private void keyPressed(KeyEvent event, Consumer<Subject> open) {
        model.touch(clocks.paceNanos());
        ContentionRow row = getSelectionModel().getSelectedItem();
        if (event.getCode() == KeyCode.ENTER && row != null) {
            open.accept(row.subject());
            event.consume();
        }
    }

    private static TableRow<ContentionRow> row(Consumer<Subject> open) {
        TableRow<ContentionRow> row = new TableRow<>();
        row.setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && row.getItem() != null) {
                open.accept(row.getItem().subject());
            }
        });
        return row;
    }

    private void addColumns(ContentionWords words, Texts texts) {
        for (ContentionColumn column : ContentionColumn.values()) {
            TableColumn<ContentionRow, ContentionRow> added = new TableColumn<>();
            Label heading = new Label(texts.text("column." + column));
            heading.setTooltip(new Tooltip(texts.text("hint." + column)));
            added.setGraphic(heading);
            added.setId("contention-" + column.name());
            added.setUserData(column);
            added.setPrefWidth(column.prefWidth());
            added.setMinWidth(column.prefWidth() * 0.75);
            added.setReorderable(false);
            added.setCellValueFactory(features -> features.getValue().self());
            added.setCellFactory(_ -> cell(column, words));
            added.setComparator((_, _) -> 0);
            getColumns().add(added);
        }
    }

    private ContentionCell cell(ContentionColumn column, ContentionWords words) {
        ContentionCell cell = new ContentionCell(column, words, cells, inks);
        if (column == ContentionColumn.SUBJECT || column == ContentionColumn.TREND) {
            Tooltip exact = new Tooltip();
            exact.setShowDelay(Duration.millis(400));
            exact.setOnShown(_ -> read = exact);
            cell.explain(exact, () -> model.newest().look().window());
        }
        return cell;
    }

    private void sortModel() {
        List<TableColumn<ContentionRow, ?>> order = getSortOrder();
        if (order.isEmpty()) {
            model.sortBy(ContentionColumn.WAITING, false);
        } else {
            TableColumn<ContentionRow, ?> first = order.getFirst();
            model.sortBy((ContentionColumn) first.getUserData(), first.getSortType() == TableColumn.SortType.ASCENDING);
        }
    }

    /** What its trends are drawn with; to be put into the scene. */
    ThemeColours inks() {
        return inks;
    }

    void render(long nowNanos) {
        if (read != null && read.isShowing()) {
            // Whoever reads it would lose it with the place of its row.
            model.touch(clocks.paceNanos());
        }
        cells.renderAll(nowNanos);
    }
}
