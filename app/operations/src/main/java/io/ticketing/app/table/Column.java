package io.ticketing.app.table;

import io.ticketing.app.export.Cell;
import io.ticketing.app.export.Instants;
import io.ticketing.app.names.NamedFields;
import io.ticketing.app.names.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A column of {@link Columns}: a field of CSV and JSON, a column of the screen, one of the terminal, or all of them. Its text and
 * its order follow from its value unless they are given. Described once, then read on any thread.
 *
 * @param <R> what a row is of
 */
public final class Column<R> {
    private final String name;
    private final BiFunction<R, Instants, Cell> value;
    private String id = "";
    private double width;
    private String group = "";
    private List<String> styles = List.of();
    private boolean isNeverCut;
    private Text<R> text;
    private Optional<Function<R, String>> hint = Optional.empty();
    private @Nullable Comparator<R> order;
    private String heading = "";
    private int characters;

    /** What a cell says of a row at an instant of the monotonic clock. */
    @FunctionalInterface
    public interface Text<R> {
        String of(R row, long nowNanos);
    }

    Column(String name, BiFunction<R, Instants, Cell> value) {
        this.name = name;
        this.value = value;
        this.text = (row, nowNanos) -> Cells.shown(valueAt(row, nowNanos));
    }

    /**
     * Puts it on the screen, titled by the string {@code column.ID}.
     *
     * @param id saved layouts know it by this
     * @param width in pixels at 100 %
     */
    public Column<R> shown(String id, double width) {
        this.id = id;
        this.width = width;
        return this;
    }

    /** The same, with a text of its own. */
    public Column<R> shown(String id, double width, Text<R> text) {
        this.text = text;
        return shown(id, width);
    }

    /** Its cells have these style classes. */
    public Column<R> styled(String... styleClasses) {
        styles = List.of(styleClasses);
        return this;
    }

    /** Its cells are aligned to the right. */
    public Column<R> figure() {
        return styled("figure");
    }

    /** It grows with its longest text, as tokens and terms need. */
    public Column<R> neverCut() {
        isNeverCut = true;
        return this;
    }

    /** It stands with its neighbours under the string {@code column.GROUP}. */
    public Column<R> under(String group) {
        this.group = group;
        return this;
    }

    /** Whoever points at a cell reads this, unless it is empty. */
    public Column<R> hinted(Function<R, String> hint) {
        this.hint = Optional.of(hint);
        return this;
    }

    /** Its ascending order. */
    public Column<R> sorted(Comparator<R> order) {
        this.order = order;
        return this;
    }

    /** Puts it into the terminal's table, so many characters wide: at the right, or at the left if that is negative. */
    public Column<R> printed(String heading, int characters) {
        this.heading = heading;
        this.characters = characters;
        return this;
    }

    /** Of its field; empty if it is not exported. */
    String name() {
        return name;
    }

    Cell value(R row, Instants now) {
        return value.apply(row, now);
    }

    /** Neither an order nor a text that follows from a value depends on the wall clock. */
    private Cell valueAt(R row, long nowNanos) {
        return value(row, new Instants(nowNanos, 0));
    }

    /** Empty if it is not on the screen. */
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

    public boolean isNeverCut() {
        return isNeverCut;
    }

    /** What the screen says, in its language. */
    public String text(R row, long nowNanos) {
        return text.of(row, nowNanos);
    }

    /** The same with the name of its key or address, if it is a column of those. */
    public String text(R row, long nowNanos, Names names) {
        String plain = text(row, nowNanos);
        return names.isEmpty() || !NamedFields.isNamed(name)
                ? plain
                : NamedFields.shown(name, valueAt(row, nowNanos), plain, names);
    }

    public Optional<Function<R, String>> hint() {
        return hint;
    }

    /** The order of rows at this instant. */
    public Comparator<R> order(boolean ascending, long nowNanos) {
        Comparator<R> up = order != null ? order : Comparator.comparing(row -> valueAt(row, nowNanos), Cells::compare);
        return ascending ? up : up.reversed();
    }

    /** Empty if it is not in the terminal's table. */
    public String heading() {
        return heading;
    }

    public int characters() {
        return characters;
    }

    /** What the terminal says, alike in every language. */
    public String printedText(R row, long nowNanos) {
        return Cells.printed(valueAt(row, nowNanos));
    }
}
