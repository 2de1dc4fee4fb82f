package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.Deviation;
import io.ticketing.app.operations.columns.Figure;
import io.ticketing.app.operations.columns.PeriodColumns;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.BiFunction;
import javafx.css.PseudoClass;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** The content of a cell of the account: a figure, what it is compared with, and a mark if the two are far apart. A zero that does not stand out is blank. */
final class FigureCell extends VBox {
    private static final PseudoClass UNUSUAL = PseudoClass.getPseudoClass("unusual");
    private static final PseudoClass WORSE = PseudoClass.getPseudoClass("worse");

    private static final Texts TEXTS = Texts.forPackageOf(FigureCell.class);

    private final Label recent = Labels.uncut("", "recent-figure");
    private final Label usual = Labels.uncut("", "usual-figure");
    private Deviation shown = Deviation.NONE;

    private record Content(String figure, String beside, Deviation deviation) {}

    private FigureCell() {
        getStyleClass().add("figure-cell");
        usual.managedProperty().bind(usual.textProperty().isNotEmpty());
        getChildren().addAll(recent, usual);
    }

    /** Makes the table draw its figures with their usual values, where those are far off. */
    static <V> void install(LiveTable<LiveRow<V>> table, AccountColumns<V> columns) {
        install(table, columns.figures(), (figure, row) -> {
            Balance balance = columns.balance(row);
            Deviation deviation = columns.deviation(figure, row);
            return new Content(
                    deviation == Deviation.NONE && figure.isNil(balance.recent()) ? "" : figure.text(balance.recent()),
                    deviation == Deviation.NONE || balance.usual().isEmpty()
                            ? ""
                            : TEXTS.text("usual", figure.usualText(balance)),
                    deviation);
        });
    }

    /** Makes the table draw its figures with those of the period before. */
    static void install(LiveTable<LiveRow<PeriodRow>> table, PeriodColumns columns) {
        install(
                table,
                columns.figures(),
                (figure, row) ->
                        figure.isNil(row.recent()) && row.before().stream().allMatch(figure::isNil)
                                ? new Content("", "", Deviation.NONE)
                                : new Content(
                                        columns.recentText(figure, row),
                                        columns.beforeText(figure, row)
                                                .filter(_ -> row.before()
                                                        .flatMap(figure::valueIn)
                                                        .isPresent())
                                                .map(text -> TEXTS.text("before", text))
                                                .orElse(""),
                                        columns.change(figure, row)));
    }

    private static <V> void install(
            LiveTable<LiveRow<V>> table, List<Figure> figures, BiFunction<Figure, V, Content> content) {
        table.getStyleClass().add("account-table");
        for (Figure figure : figures) {
            table.draw(figure.name(), cell -> {
                FigureCell drawn = new FigureCell();
                return (row, _) -> {
                    drawn.show(content.apply(figure, row.value()));
                    cell.setGraphic(drawn);
                    cell.setAccessibleText(drawn.spoken());
                };
            });
        }
    }

    private void show(Content content) {
        recent.setText(content.figure());
        usual.setText(content.beside());
        Deviation deviation = content.deviation();
        if (deviation != shown) {
            shown = deviation;
            recent.pseudoClassStateChanged(UNUSUAL, deviation != Deviation.NONE);
            recent.pseudoClassStateChanged(WORSE, deviation == Deviation.WORSE);
            recent.setGraphic(
                    switch (deviation) {
                        case NONE -> null;
                        case LOWER -> Icons.of(MaterialDesignA.ARROW_DOWN_BOLD, "mark-change");
                        case HIGHER -> Icons.of(MaterialDesignA.ARROW_UP_BOLD, "mark-change");
                        case WORSE -> Icons.of(MaterialDesignA.ALERT, "mark-warning");
                    });
        }
    }

    private String spoken() {
        return shown == Deviation.NONE
                ? String.join(" ", recent.getText(), usual.getText()).strip()
                : TEXTS.text("spoken.unusual", recent.getText(), usual.getText())
                        .strip();
    }
}
