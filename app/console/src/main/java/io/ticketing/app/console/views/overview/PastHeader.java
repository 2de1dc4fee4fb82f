package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Locale;
import java.util.function.Consumer;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/** The titles of a table of the past. Each sorts by its column. */
final class PastHeader extends PastLine {
    private final Texts texts = Texts.forPackageOf(PastHeader.class);
    private final FontIcon arrow = Icons.of(MaterialDesignM.MENU_DOWN);
    private final Tooltip trendHint = new Tooltip();

    PastHeader(String tableId, Consumer<PastColumn> sort) {
        super(new Label());
        getStyleClass().add("past-header");
        for (PastColumn column : PastColumn.values()) {
            Hyperlink title = new Hyperlink();
            title.setId(tableId + "-" + column.name().toLowerCase(Locale.ROOT));
            title.getStyleClass().addAll("link", "hint");
            title.setContentDisplay(ContentDisplay.RIGHT);
            title.setTooltip(column == PastColumn.TREND ? trendHint : null);
            title.setOnAction(_ -> sort.accept(column));
            add(column, title);
        }
    }

    /** Shows the titles. A row that stands for several has the time of the latest. */
    void show(PastScene scene, boolean hasGroups) {
        PastOrder order = scene.order();
        OverviewRange range = scene.layout().range();
        follow(scene.layout());
        arrow.setIconCode(order.isDescending() ? MaterialDesignM.MENU_DOWN : MaterialDesignM.MENU_UP);
        trendHint.setText(texts.text(range.compared() == range ? "past.trend.hint" : "past.trend.hint.weeks"));
        cells().forEach((column, title) -> {
            boolean isSorted = column == order.column();
            title.setText(
                    column == PastColumn.TREND
                            ? texts.text("past.before." + range)
                            : texts.text(column == PastColumn.BEGAN && hasGroups ? "past.latest" : "past." + column));
            title.setGraphic(isSorted ? arrow : null);
            title.setAccessibleHelp(
                    texts.text(!isSorted ? "past.sort" : order.isDescending() ? "past.descending" : "past.ascending"));
        });
    }
}
