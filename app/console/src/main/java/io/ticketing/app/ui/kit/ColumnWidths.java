package io.ticketing.app.ui.kit;

import io.ticketing.app.table.Column.Priority;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Shares a table's width among its columns, so that the table never scrolls sideways. If the columns do not fit, the
 * least important ones are hidden, from right to left. Only columns that allow it have their text cut.
 */
final class ColumnWidths {
    /** A column whose text may be cut is hidden rather than given less than this share of the width that it wants. */
    private static final double READABLE_SHARE = 0.7;

    /**
     * What one column needs, in pixels.
     *
     * @param title the width that shows the whole title
     * @param content the width that shows the longest text of a cell
     * @param preferred the width that the column gets if there is room
     * @param isDragged whether the user chose {@code preferred}, so that the column must not grow beyond it
     */
    record Demand(
            Priority priority, boolean mayBeCut, double title, double content, double preferred, boolean isDragged) {
        private double minimum() {
            return mayBeCut ? title : whole();
        }

        private double whole() {
            return Math.max(title, content);
        }

        private double readable() {
            return priority == Priority.ESSENTIAL ? wanted() : Math.max(minimum(), READABLE_SHARE * wanted());
        }

        private double wanted() {
            return Math.max(minimum(), isDragged ? preferred : Math.min(content, preferred));
        }
    }

    private final List<Demand> demands;
    private final double available;
    private final boolean[] isHidden;
    private final double[] widths;

    private ColumnWidths(List<Demand> demands, double available) {
        this.demands = demands;
        this.available = available;
        this.isHidden = new boolean[demands.size()];
        this.widths = new double[demands.size()];
    }

    /** Returns the width of each column in pixels, or 0 for a column that has to be hidden. */
    static double[] share(List<Demand> demands, double available) {
        return new ColumnWidths(demands, available).share();
    }

    private double[] share() {
        hideUntilFitting(Priority.OPTIONAL, Demand::wanted);
        hideUntilFitting(Priority.NORMAL, Demand::readable);
        growTowards(Demand::minimum);
        growTowards(Demand::readable);
        growTowards(Demand::wanted);
        growTowards(column -> column.isDragged() ? 0 : column.whole());
        growTowards(Demand::preferred);
        growTowards(column -> column.mayBeCut() && !column.isDragged() ? available : 0);
        growTowards(column -> column.isDragged() ? 0 : available);
        return DoubleStream.of(widths).map(Math::floor).toArray();
    }

    private void hideUntilFitting(Priority priority, ToDoubleFunction<Demand> need) {
        for (int index = demands.size() - 1; index > 0 && sum(need) > available; index--) {
            isHidden[index] |= demands.get(index).priority() == priority;
        }
    }

    private double sum(ToDoubleFunction<Demand> need) {
        return shown().mapToDouble(index -> need.applyAsDouble(demands.get(index)))
                .sum();
    }

    /** Gives each column the width that it lacks. If the spare width is too small, each gets the same fraction. */
    private void growTowards(ToDoubleFunction<Demand> target) {
        double[] lacking = new double[widths.length];
        shown().forEach(index ->
                lacking[index] = Math.max(0, target.applyAsDouble(demands.get(index)) - widths[index]));
        double total = DoubleStream.of(lacking).sum();
        double spare = Math.max(0, available - DoubleStream.of(widths).sum());
        double fraction = total <= spare ? 1 : spare / total;
        shown().forEach(index -> widths[index] += fraction * lacking[index]);
    }

    private IntStream shown() {
        return IntStream.range(0, widths.length).filter(index -> !isHidden[index]);
    }
}
