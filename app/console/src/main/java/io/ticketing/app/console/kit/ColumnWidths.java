package io.ticketing.app.console.kit;

import io.ticketing.app.operations.columns.Column.Priority;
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

    /** Below this share of its preferred width, an essential column whose text is cut is of no use. */
    private static final double USABLE_SHARE = 0.4;

    /** Optional columns make room for an essential column's text up to this multiple of its preferred width. */
    private static final double LONG_TEXT_FACTOR = 2;

    /** Keeps a rounding error from taking a whole pixel from a column. */
    private static final double ROUNDING_ERROR = 1e-6;

    /**
     * What one column needs, in pixels.
     *
     * @param title the width that shows the whole title
     * @param content the width that shows the longest text of a cell
     * @param preferred the width that the column gets if there is room
     * @param dragged the width that the user chose, or 0. The column does not grow beyond it unless its text must not
     *     be cut. It gets the width only as far as the essential columns can spare it, because the
     *     user may have chosen it in a larger window.
     */
    record Demand(Priority priority, boolean mayBeCut, double title, double content, double preferred, double dragged) {
        private boolean isEssential() {
            return priority == Priority.ESSENTIAL;
        }

        private double minimum() {
            return mayBeCut ? title : Math.max(title, content);
        }

        /** Returns the given width, but no less than the minimum and no more than the user chose. */
        private double limited(double width) {
            return Math.max(minimum(), dragged > 0 ? Math.min(width, dragged) : width);
        }

        private double wanted() {
            return limited(Math.min(content, preferred));
        }

        private double usable() {
            return limited(Math.min(content, USABLE_SHARE * preferred));
        }

        private double shortened() {
            return limited(READABLE_SHARE * wanted());
        }

        private double readable() {
            return isEssential() ? wanted() : shortened();
        }

        /** Returns the width that comes before the columns of normal priority. */
        private double claimed() {
            return isEssential() ? Math.max(wanted(), dragged) : shortened();
        }

        /** Returns the width that comes before optional columns. Widening an optional column never hides one. */
        private double comfortable() {
            double own = isEssential() ? limited(Math.min(content, LONG_TEXT_FACTOR * preferred)) : wanted();
            return priority == Priority.OPTIONAL ? own : Math.max(own, dragged);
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
        hideUntilFitting(Priority.OPTIONAL, Demand::comfortable);
        hideUntilFitting(Priority.NORMAL, Demand::claimed);
        hideUntilFitting(Priority.ESSENTIAL, Demand::usable);
        restoreEssentialsThatFit();
        growTowards(Demand::minimum);
        growTowards(Demand::usable);
        growTowards(Demand::shortened);
        growFromTheLeft(Demand::readable);
        growTowards(Demand::wanted);
        growTowards(Demand::dragged);
        growTowards(column -> column.limited(column.content()));
        growTowards(column -> column.limited(column.preferred()));
        growTowards(column -> column.mayBeCut() && column.dragged() == 0 ? available : 0);
        growTowards(column -> column.dragged() == 0 ? available : 0);
        return DoubleStream.of(widths)
                .map(width -> Math.floor(width + ROUNDING_ERROR))
                .toArray();
    }

    private void hideUntilFitting(Priority priority, ToDoubleFunction<Demand> need) {
        for (int index = demands.size() - 1; index > 0 && sum(need) > available; index--) {
            isHidden[index] |= demands.get(index).priority() == priority;
        }
    }

    /** A wide column that had to be hidden may leave room for narrow ones to its right. */
    private void restoreEssentialsThatFit() {
        for (int index = 0; index < demands.size(); index++) {
            Demand column = demands.get(index);
            if (isHidden[index] && column.isEssential() && sum(Demand::usable) + column.usable() <= available) {
                isHidden[index] = false;
            }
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
        double fraction = total <= spare() ? 1 : spare() / total;
        shown().forEach(index -> widths[index] += fraction * lacking[index]);
    }

    /** Serves one column after the other, so that a few missing pixels cut the text of only one column. */
    private void growFromTheLeft(ToDoubleFunction<Demand> target) {
        shown().forEach(index ->
                widths[index] += Math.clamp(target.applyAsDouble(demands.get(index)) - widths[index], 0, spare()));
    }

    private double spare() {
        return Math.max(0, available - DoubleStream.of(widths).sum());
    }

    private IntStream shown() {
        return IntStream.range(0, widths.length).filter(index -> !isHidden[index]);
    }
}
