package io.ticketing.app.operations.settings;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The layout of the console as the operator arranged it. Instances are immutable.
 *
 * @param columns the columns of the keys table, by name
 * @param window the position and size of the window; null until the console has been closed once
 * @param filter the filter of the keys table
 * @param splits the position of each divider from 0 to 1, by name
 */
public record Layout(Map<String, Column> columns, @Nullable Window window, Filter filter, Map<String, Double> splits) {
    /** The default layout. */
    public static final Layout DEFAULT = new Layout(Map.of(), null, Filter.NONE, Map.of());

    /** A column of the keys table. */
    public record Column(boolean visible, double width) {}

    /** The position and size of the window, in screen pixels. */
    public record Window(double x, double y, double width, double height, boolean maximized) {}

    /** The filter of the keys table. */
    public record Filter(String text, boolean contended, boolean expired, boolean ours) {
        /** The filter that shows all keys. */
        public static final Filter NONE = new Filter("", false, false, false);

        /** Treats a text that is missing in the file as empty. */
        @SuppressWarnings("ConstantValue")
        public Filter {
            text = text == null ? "" : text;
        }
    }

    /** Applies defaults for the values that are missing in the file. */
    @SuppressWarnings("ConstantValue")
    public Layout {
        columns = columns == null ? Map.of() : Map.copyOf(columns);
        filter = filter == null ? Filter.NONE : filter;
        splits = splits == null ? Map.of() : Map.copyOf(splits);
    }

    public Layout withColumn(String name, Column column) {
        Map<String, Column> next = new TreeMap<>(columns);
        next.put(name, column);
        return new Layout(next, window, filter, splits);
    }

    public Layout with(Window next) {
        return new Layout(columns, next, filter, splits);
    }

    public Layout with(Filter next) {
        return new Layout(columns, window, next, splits);
    }

    /** Returns a copy with the named divider at this position. */
    public Layout withSplit(String name, double position) {
        Map<String, Double> next = new TreeMap<>(splits);
        next.put(name, position);
        return new Layout(columns, window, filter, next);
    }
}
