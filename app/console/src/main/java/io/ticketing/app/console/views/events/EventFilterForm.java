package io.ticketing.app.console.views.events;

import io.ticketing.app.operations.platform.time.TimeText;
import io.ticketing.app.operations.platform.words.UnsignedText;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.MatrixRow;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/**
 * Holds the typed and chosen criteria of the event filter. A field that cannot be parsed is ignored. Use this class
 * only on the JavaFX thread.
 */
final class EventFilterForm {
    private final InstantSource wall;
    private final ZoneId zone;
    private final NameLookup lookup;
    private final Map<Field, StringProperty> fields = new EnumMap<>(Field.class);
    private final ObjectProperty<@Nullable MatrixRow> row = new SimpleObjectProperty<>();
    private final ObjectProperty<@Nullable EventChoice> outcome = new SimpleObjectProperty<>();
    private final ReadOnlyObjectWrapper<EventFilter> filter = new ReadOnlyObjectWrapper<>();
    private boolean isClearing;

    /** The text fields of the form. */
    enum Field {
        TEXT,
        KEY,
        OWNER,
        TOKEN,
        NODE,
        FROM,
        UNTIL
    }

    /** The ways in which a typed value can be invalid. */
    enum FieldError {
        NO_NUMBER,
        NO_TIME
    }

    /**
     * Creates an empty form.
     *
     * @param wall the clock that relative times count back from
     * @param zone the time zone of typed times that specify none
     */
    EventFilterForm(InstantSource wall, ZoneId zone, NameLookup lookup) {
        this.lookup = lookup;
        this.wall = wall;
        this.zone = zone;
        for (Field field : Field.values()) {
            StringProperty typed = new SimpleStringProperty("");
            typed.addListener(_ -> read());
            fields.put(field, typed);
        }
        row.addListener(_ -> read());
        outcome.addListener(_ -> read());
        read();
    }

    StringProperty typed(Field field) {
        return Objects.requireNonNull(fields.get(field));
    }

    /** Returns the rule of the specification (such as A4) that events must have followed; null matches all events. */
    ObjectProperty<@Nullable MatrixRow> rowProperty() {
        return row;
    }

    /** Returns the outcome to filter by; null means all outcomes. */
    ObjectProperty<@Nullable EventChoice> outcomeProperty() {
        return outcome;
    }

    /** Returns the filter that results from all fields. */
    ReadOnlyObjectProperty<EventFilter> filterProperty() {
        return filter.getReadOnlyProperty();
    }

    /** Returns whether no criterion is set. */
    boolean isEmpty() {
        return row.get() == null
                && outcome.get() == null
                && fields.values().stream().allMatch(typed -> typed.get().isBlank());
    }

    /** Returns the number of criteria that are set, not counting the free text. */
    long fieldsInUse() {
        return (row.get() == null ? 0 : 1)
                + (outcome.get() == null ? 0 : 1)
                + Arrays.stream(Field.values())
                        .filter(field -> field != Field.TEXT && !text(field).isEmpty())
                        .count();
    }

    /** Takes all criteria from another form. */
    void copy(EventFilterForm other) {
        fields.forEach((field, typed) -> typed.set(other.typed(field).get()));
        row.set(other.row.get());
        outcome.set(other.outcome.get());
    }

    /** Clears all criteria. */
    void clear() {
        clearIf(_ -> true);
    }

    /** Clears all criteria except the free text. */
    void clearFields() {
        clearIf(field -> field != Field.TEXT);
    }

    private void clearIf(Predicate<Field> isCleared) {
        isClearing = true;
        Arrays.stream(Field.values())
                .filter(isCleared)
                .forEach(field -> typed(field).set(""));
        row.set(null);
        outcome.set(null);
        isClearing = false;
        read();
    }

    /** Returns the error in a field, if it has one. */
    Optional<FieldError> problemOf(Field field) {
        if (text(field).isEmpty()) {
            return Optional.empty();
        }
        return switch (field) {
            case TEXT, KEY, NODE -> Optional.empty();
            case OWNER, TOKEN -> number(field).isPresent() ? Optional.empty() : Optional.of(FieldError.NO_NUMBER);
            case FROM, UNTIL -> times(field).findAny().isPresent() ? Optional.empty() : Optional.of(FieldError.NO_TIME);
        };
    }

    private void read() {
        if (isClearing) {
            return;
        }
        filter.set(new EventFilter(
                EventFilter.words(text(Field.TEXT)),
                EventFilter.normalize(text(Field.KEY)),
                number(Field.OWNER),
                number(Field.TOKEN),
                Optional.ofNullable(row.get()),
                Optional.ofNullable(outcome.get()),
                EventFilter.normalize(text(Field.NODE)),
                new EventFilter.EventTimeRange(
                        times(Field.FROM).min().orElse(Long.MIN_VALUE),
                        times(Field.UNTIL).max().orElse(Long.MAX_VALUE)),
                lookup));
    }

    private String text(Field field) {
        return typed(field).get().strip();
    }

    private OptionalLong number(Field field) {
        return UnsignedText.parse(text(field));
    }

    /**
     * Parses a time. A time in the hour that repeats when daylight saving time ends matches two instants, and the
     * filter takes the one that hides fewer events.
     */
    private LongStream times(Field field) {
        return new TimeText(zone, wall.millis()).readings(text(field));
    }
}
