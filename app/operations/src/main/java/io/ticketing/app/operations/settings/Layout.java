package io.ticketing.app.operations.settings;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The layout of the console as the operator arranged it. Instances are immutable.
 *
 * @param columns the columns of the keys table, by name
 * @param window the position and size of the window; null until the operator has moved or resized it
 * @param filter the filter of the keys table
 * @param splits the position of each divider from 0 to 1, by name
 * @param pinned the keys at the top of the keys table, as they are typed
 * @param eventsOpen whether the events are shown below the keys table
 */
public record Layout(
        Map<String, Column> columns,
        @Nullable Window window,
        Filter filter,
        Map<String, Double> splits,
        List<String> pinned,
        boolean eventsOpen) {
    /** The default layout. */
    public static final Layout DEFAULT = new Layout(Map.of(), null, Filter.NONE, Map.of(), List.of(), false);

    /** A column of the keys table. A width of 0 is automatic. */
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
        pinned = pinned == null
                ? List.of()
                : pinned.stream().filter(Objects::nonNull).toList();
    }

    public Layout withColumn(String name, Column column) {
        Map<String, Column> next = new TreeMap<>(columns);
        next.put(name, column);
        return new Layout(next, window, filter, splits, pinned, eventsOpen);
    }

    public Layout with(Window next) {
        return new Layout(columns, next, filter, splits, pinned, eventsOpen);
    }

    public Layout with(Filter next) {
        return new Layout(columns, window, next, splits, pinned, eventsOpen);
    }

    public Layout withEventsOpen(boolean next) {
        return new Layout(columns, window, filter, splits, pinned, next);
    }

    /** Returns a copy with these pinned keys. A hand-written text that is not a valid key stays. */
    public Layout withPinnedKeys(List<Key> keys) {
        Stream<String> invalid = pinned.stream().filter(text -> !isKey(KeyText.ofField(text)));
        List<String> next =
                Stream.concat(keys.stream().map(KeyText::forField), invalid).toList();
        return new Layout(columns, window, filter, splits, next, eventsOpen);
    }

    /** Returns a copy with the differences between two layouts. A pinned key is added or removed, and the others stay. */
    public Layout withChanges(Layout before, Layout after) {
        // The keys in the file may be spelt in another way.
        Layout merged = SettingsMerge.of(before, after, withPinnedKeys(pinnedKeys()));
        // Half of one window's place or filter and half of another's would be what nobody has chosen.
        return new Layout(
                merged.columns,
                Objects.equals(before.window, after.window) ? window : after.window,
                before.filter.equals(after.filter) ? filter : after.filter,
                merged.splits,
                merged.pinned,
                merged.eventsOpen);
    }

    private static boolean isKey(String text) {
        return Key.problemOf(text).isEmpty();
    }

    /** Returns the pinned keys, without any text in the file that is not a valid key. */
    public List<Key> pinnedKeys() {
        return pinned.stream()
                .map(KeyText::ofField)
                .filter(Layout::isKey)
                .map(Key::of)
                .toList();
    }

    /** Returns a copy with the named divider at this position. */
    public Layout withSplit(String name, double position) {
        Map<String, Double> next = new TreeMap<>(splits);
        next.put(name, position);
        return new Layout(columns, window, filter, next, pinned, eventsOpen);
    }
}
