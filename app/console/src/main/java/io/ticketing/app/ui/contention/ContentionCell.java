package io.ticketing.app.ui.contention;

import io.ticketing.app.insight.Window;
import io.ticketing.app.ui.kit.LiveCell;
import io.ticketing.app.ui.kit.LiveCells;
import io.ticketing.app.ui.kit.ThemeColours;
import java.util.function.Supplier;
import javafx.scene.control.Tooltip;
import org.jspecify.annotations.Nullable;

/** A figure of a row. Its trend can be read exactly by pointing at it. */
final class ContentionCell extends LiveCell<ContentionRow> {
    private final ContentionColumn column;
    private final ContentionWords words;
    private final Sparkline sparkline;
    private @Nullable Tooltip exact;

    ContentionCell(ContentionColumn column, ContentionWords words, LiveCells cells, ThemeColours inks) {
        super(
                cells,
                switch (column) {
                    case SUBJECT -> "subject-cell";
                    case TREND -> "trend-cell";
                    default -> "figure";
                });
        this.column = column;
        this.words = words;
        this.sparkline = new Sparkline(inks);
    }

    @Override
    protected void updateItem(@Nullable ContentionRow row, boolean empty) {
        super.updateItem(row, empty);
        // One for all rows: a new one at each turn would never be there for as long as it takes to show.
        setTooltip(row == null || empty ? null : exact);
    }

    /** What stands in it, or is drawn, read exactly. */
    private String inFull(ContentionRow row, Window window) {
        return column == ContentionColumn.SUBJECT
                ? row.name()
                : words.trend(row.figures().trend(), window);
    }

    /** Says what it has no room for while somebody points at it; {@code window} is that of the figures. */
    void explain(Tooltip tooltip, Supplier<Window> window) {
        exact = tooltip;
        tooltip.setOnShowing(_ -> tooltip.setText(getItem() == null ? "" : inFull(getItem(), window.get())));
    }

    @Override
    protected void render(ContentionRow row, long nowNanos) {
        if (column == ContentionColumn.TREND) {
            setGraphic(sparkline);
            sparkline.show(row.figures().trend());
        } else {
            text(words.of(column, row, nowNanos));
        }
    }
}
