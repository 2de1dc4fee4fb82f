package io.ticketing.app.console.views.overview;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The widths of a table of the past. They do not depend on a page's rows, so the tables stay still and aligned.
 *
 * @param expendable the columns that give way if the width is short, in that order
 */
record PastLayout(List<PastColumn> expendable, OverviewRange range, boolean hasDates) {
    /** The width that a date needs before a time of day. */
    private static final double DATE_EMS = 5.6;

    /** The width that a trend needs for its second figure. */
    private static final double SECOND_COUNT_EMS = 1.4;

    /** Returns the widths in ems of the columns that fit, from left to right. */
    Map<PastColumn, Double> fit(double ems) {
        Map<PastColumn, Double> widths = new EnumMap<>(PastColumn.class);
        for (PastColumn column : PastColumn.values()) {
            widths.put(column, column.minEms());
        }
        widths.merge(PastColumn.BEGAN, hasDates ? DATE_EMS : 0, Double::sum);
        widths.merge(PastColumn.TREND, range.compared() == range ? 0 : SECOND_COUNT_EMS, Double::sum);
        for (PastColumn column : expendable) {
            if (needed(widths) > ems) {
                widths.remove(column);
            }
        }
        double spare = Math.max(0, ems - needed(widths));
        double growths =
                widths.keySet().stream().mapToDouble(PastColumn::growth).sum();
        widths.replaceAll((column, width) -> width + spare * column.growth() / growths);
        return widths;
    }

    private static double needed(Map<PastColumn, Double> widths) {
        return widths.entrySet().stream()
                .mapToDouble(column -> column.getValue() + column.getKey().gapEms())
                .sum();
    }
}
