package io.ticketing.app.settings;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * How an operator arranged the console. Immutable.
 *
 * @param columns of the keys table by name
 * @param window where it was; null before the first close
 * @param filter of the keys table
 * @param splits by name, how far along each divider stands, 0 to 1
 */
public record Layout(Map<String, Column> columns, @Nullable Window window, Filter filter, Map<String, Double> splits) {
    /** Before anything was arranged. */
    public static final Layout FIRST = new Layout(Map.of(), null, Filter.NONE, Map.of());

    /** A column of the keys table. */
    public record Column(boolean visible, double width) {}

    /** The window's place, in screen pixels. */
    public record Window(double x, double y, double width, double height, boolean maximized) {}

    /** What the keys table is narrowed to. */
    public record Filter(String text, boolean contended, boolean expired, boolean ours) {
        /** Everything is shown. */
        public static final Filter NONE = new Filter("", false, false, false);

        /** What a file leaves out narrows nothing. */
        @SuppressWarnings("ConstantValue")
        public Filter {
            text = text == null ? "" : text;
        }
    }

    /** What a file leaves out is as before anything was arranged. */
    @SuppressWarnings("ConstantValue")
    public Layout {
        columns = columns == null ? Map.of() : Map.copyOf(columns);
        filter = filter == null ? Filter.NONE : filter;
        splits = splits == null ? Map.of() : Map.copyOf(splits);
    }

    /** With another choice for a column. */
    public Layout withColumn(String name, Column column) {
        Map<String, Column> next = new TreeMap<>(columns);
        next.put(name, column);
        return new Layout(next, window, filter, splits);
    }

    /** With the window here. */
    public Layout with(Window next) {
        return new Layout(columns, next, filter, splits);
    }

    /** Narrowed to this. */
    public Layout with(Filter next) {
        return new Layout(columns, window, next, splits);
    }

    /** With this divider there. */
    public Layout withSplit(String name, double position) {
        Map<String, Double> next = new TreeMap<>(splits);
        next.put(name, position);
        return new Layout(columns, window, filter, next);
    }
}
