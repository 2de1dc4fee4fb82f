package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NamedFields;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One column of a {@link Columns} table. It can appear in exports (CSV and JSON), on the screen, in the terminal, or in
 * any combination of these. Its text and sort order are derived from its value unless they are set explicitly. Once it
 * is configured, any thread may read it.
 *
 * @param <R> the type of a row
 */
public final class Column<R> {
    private final String name;
    private final BiFunction<R, ClockMapping, Cell> value;
    private String id = "";
    private double width;
    private String group = "";
    private List<String> styles = List.of();
    private Priority priority = Priority.NORMAL;
    private Overrun overrun = Overrun.NEVER_CUT;
    private Sheet.Place place = Sheet.Place.BEFORE_NAMES;
    private Text<R> text;
    private Optional<Function<R, String>> hint = Optional.empty();
    private @Nullable Comparator<R> order;
    private String heading = "";
    private int characters;

    /** Returns a cell's text for a row at an instant of the monotonic clock. */
    @FunctionalInterface
    public interface Text<R> {
        String of(R row, long nowNanos);
    }

    /** Decides which columns a table hides first when it is too narrow for all of them. */
    public enum Priority {
        ESSENTIAL,
        NORMAL,
        OPTIONAL
    }

    /** What happens to a text that is wider than the column. A column that is never cut grows instead. */
    public enum Overrun {
        NEVER_CUT,
        CUT_IN_MIDDLE,
        CUT_AT_END
    }

    Column(String name, BiFunction<R, ClockMapping, Cell> value) {
        this.name = name;
        this.value = value;
        this.text = (row, nowNanos) -> Cells.shown(valueAt(row, nowNanos));
    }

    /**
     * Shows the column on the screen, with the translated text that has the key {@code column.ID} as its title.
     *
     * @param id identifies the column in saved layouts
     * @param width the width in pixels at a scale of 100 %
     */
    public Column<R> shown(String id, double width) {
        this.id = id;
        this.width = width;
        return this;
    }

    /** Shows the column on the screen with a custom cell text. */
    public Column<R> shown(String id, double width, Text<R> text) {
        this.text = text;
        return shown(id, width);
    }

    /** Sets the CSS style classes of the column's cells. */
    public Column<R> styled(String... styleClasses) {
        styles = List.of(styleClasses);
        return this;
    }

    /** Aligns the cells to the right, as is usual for numbers. */
    public Column<R> alignedRight() {
        return styled("figure");
    }

    /** Hides the column only if even the essential columns do not fit, as with a very large text size. The first column is never hidden. */
    public Column<R> essential() {
        priority = Priority.ESSENTIAL;
        return this;
    }

    /** Shows the column only if all more important columns have the width that they want. */
    public Column<R> optional() {
        priority = Priority.OPTIONAL;
        return this;
    }

    /** Lets long texts be cut in the middle. Use it for keys and addresses, whose ends tell them apart. */
    public Column<R> cutInMiddle() {
        overrun = Overrun.CUT_IN_MIDDLE;
        return this;
    }

    /** Lets long texts be cut at the end. Use it for free text, such as a reason. */
    public Column<R> cutAtEnd() {
        overrun = Overrun.CUT_AT_END;
        return this;
    }

    /** Sets the column's place in exports. A column that is added to a released table must be {@code LAST}. */
    public Column<R> exported(Sheet.Place where) {
        place = where;
        return this;
    }

    Sheet.Place place() {
        return place;
    }

    /**
     * Groups the column with its neighbours under a shared heading, which is the translated text with the key
     * {@code column.GROUP}.
     */
    public Column<R> under(String group) {
        this.group = group;
        return this;
    }

    /** Sets the cells' tooltip. An empty string shows no tooltip. */
    public Column<R> withTooltip(Function<R, String> hint) {
        this.hint = Optional.of(hint);
        return this;
    }

    /** Sets the ascending sort order. */
    public Column<R> sorted(Comparator<R> order) {
        this.order = order;
        return this;
    }

    /**
     * Includes the column in terminal output with this width. A positive width aligns it to the right, and a negative
     * width to the left.
     */
    public Column<R> printed(String heading, int characters) {
        this.heading = heading;
        this.characters = characters;
        return this;
    }

    /** Returns the field name in exports, or an empty string if the column is not exported. */
    String name() {
        return name;
    }

    Cell value(R row, ClockMapping now) {
        return value.apply(row, now);
    }

    /**
     * Returns the cell's value, computed with a dummy wall-clock time. That is enough for the default sort order and
     * the default text, which do not depend on the wall clock.
     */
    private Cell valueAt(R row, long nowNanos) {
        return value(row, new ClockMapping(nowNanos, 0));
    }

    /** Returns the column's id on the screen, or an empty string if it is not shown there. */
    public String id() {
        return id;
    }

    public double width() {
        return width;
    }

    public String group() {
        return group;
    }

    public List<String> styles() {
        return styles;
    }

    public Priority priority() {
        return priority;
    }

    /** Returns whether the cells are addresses, which are shown after the names of their clients. */
    public boolean hasClients() {
        return NamedFields.isAddress(name);
    }

    public Overrun overrun() {
        return overrun;
    }

    /** Returns the cell's text for the screen, in the user's language. */
    public String text(R row, long nowNanos) {
        return text.of(row, nowNanos);
    }

    /**
     * Returns the cell's text for the screen, with the name of the token, service or host added if the column contains keys or
     * addresses.
     */
    public String text(R row, long nowNanos, NameLookup lookup) {
        String plain = text(row, nowNanos);
        return !NamedFields.isNamed(name) ? plain : NamedFields.withName(name, valueAt(row, nowNanos), plain, lookup);
    }

    public Optional<Function<R, String>> hint() {
        return hint;
    }

    /** Returns the sort order of the rows at this instant. */
    public Comparator<R> order(boolean ascending, long nowNanos) {
        Comparator<R> up = order != null ? order : Comparator.comparing(row -> valueAt(row, nowNanos), Cells::compare);
        return ascending ? up : up.reversed();
    }

    /** Returns the heading in terminal output, or an empty string if the column is not printed. */
    public String heading() {
        return heading;
    }

    public int characters() {
        return characters;
    }

    /** Returns the cell's text for the terminal, which does not depend on the language. */
    public String printedText(R row, long nowNanos) {
        return Cells.printed(NamedFields.withoutTokenName(name, valueAt(row, nowNanos)));
    }
}
