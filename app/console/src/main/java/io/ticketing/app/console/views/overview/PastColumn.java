package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.platform.words.Texts;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The columns of the tables of the past. Their widths do not depend on a page's rows, so the tables stay still and aligned. */
enum PastColumn {
    BEGAN(4.6, 0),
    LASTED(6.4, 0),
    TITLE(10.4, 3),
    SUBJECT(8, 1),
    FAILED(5.4, 0),
    TEAM(7.2, 0.3),
    CULPRIT(11, 1.5),
    OUTCOME(20, 8);

    /** The width that a date needs before a time of day. */
    private static final double DATE_EMS = 5.8;

    private final double minEms;
    private final double growth;

    PastColumn(double minEms, double growth) {
        this.minEms = minEms;
        this.growth = growth;
    }

    boolean isFigure() {
        return this == LASTED || this == FAILED;
    }

    /** Returns the space after this column. A figure stands at the right, close to the next text. */
    double gapEms() {
        return this == OUTCOME ? 0 : isFigure() ? 1.4 : 0.6;
    }

    String title() {
        return Texts.forPackageOf(PastColumn.class).text("past." + this);
    }

    /**
     * Returns the widths in ems of the columns that fit, from left to right.
     *
     * @param expendable the columns that give way if the width is short, in that order
     */
    static Map<PastColumn, Double> fit(double ems, boolean hasDates, List<PastColumn> expendable) {
        Map<PastColumn, Double> widths = new EnumMap<>(PastColumn.class);
        for (PastColumn column : values()) {
            widths.put(column, column.minEms + (column == BEGAN && hasDates ? DATE_EMS : 0));
        }
        for (PastColumn column : expendable) {
            if (needed(widths) > ems) {
                widths.remove(column);
            }
        }
        double spare = Math.max(0, ems - needed(widths));
        double growths =
                widths.keySet().stream().mapToDouble(column -> column.growth).sum();
        widths.replaceAll((column, width) -> width + spare * column.growth / growths);
        return widths;
    }

    private static double needed(Map<PastColumn, Double> widths) {
        return widths.entrySet().stream()
                .mapToDouble(column -> column.getValue() + column.getKey().gapEms())
                .sum();
    }
}
