package io.ticketing.app.ui.recordings;

import io.ticketing.app.insight.Totals;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.KeyText;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.ObservableList;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import org.jspecify.annotations.Nullable;

/** Two recordings over their whole length, key by key: each figure of the one that is shown beside that of the other. */
final class FiguresTable extends TableView<FiguresRow> {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Texts texts;

    FiguresTable(ObservableList<FiguresRow> rows, Texts texts) {
        super(rows);
        this.texts = texts;
        setId("comparison-figures");
        getStyleClass().addAll("dense", "comparison-table");
        setFixedCellSize(22);
        setAccessibleText(texts.text("compare.figures"));
        TableColumn<FiguresRow, String> key = new TableColumn<>(texts.text("column.key"));
        key.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(
                row.getValue().key().map(KeyText::escaped).orElse(texts.text("compare.all"))));
        key.setPrefWidth(170);
        getColumns().add(key);
        add("grants", Totals::grants, Formats::count);
        add("timeouts", Totals::timeOuts, Formats::count);
        add("busy", Totals::busy, Formats::count);
        add("expiries", Totals::expiries, Formats::count);
        add("wait50", Totals::waitP50Millis, FiguresTable::seconds);
        add("wait99", Totals::waitP99Millis, FiguresTable::seconds);
        add("hold50", Totals::holdP50Millis, FiguresTable::seconds);
        add("hold99", Totals::holdP99Millis, FiguresTable::seconds);
    }

    private static String seconds(long millis) {
        return Formats.seconds(millis * NANOS_PER_MILLI);
    }

    private void add(String name, ToLongFunction<Totals> figure, LongFunction<String> words) {
        TableColumn<FiguresRow, Long> both = new TableColumn<>(texts.text("column." + name));
        both.getColumns().add(column("column.shown", FiguresRow::shown, figure, words));
        both.getColumns().add(column("column.other", FiguresRow::other, figure, words));
        getColumns().add(both);
    }

    private TableColumn<FiguresRow, Long> column(
            String title,
            Function<FiguresRow, Totals> side,
            ToLongFunction<Totals> figure,
            LongFunction<String> words) {
        TableColumn<FiguresRow, Long> column = new TableColumn<>(texts.text(title));
        column.setPrefWidth(58);
        column.setCellValueFactory(row -> new ReadOnlyObjectWrapper<>(figure.applyAsLong(side.apply(row.getValue()))));
        column.setCellFactory(_ -> new FigureCell(words));
        return column;
    }

    /** A figure at the right of its column. */
    private static final class FigureCell extends TableCell<FiguresRow, Long> {
        private final LongFunction<String> words;

        FigureCell(LongFunction<String> words) {
            this.words = words;
            getStyleClass().add("figure");
        }

        @Override
        protected void updateItem(@Nullable Long figure, boolean empty) {
            super.updateItem(figure, empty);
            setText(figure == null || empty ? null : words.apply(figure));
        }
    }
}
