package io.ticketing.app.ui.events;

import io.ticketing.app.names.Names;
import io.ticketing.app.time.TimeText;
import io.ticketing.app.words.UnsignedText;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.MatrixRow;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/** What events are looked for by, as it is typed and chosen. What cannot be read hides nothing. On the JavaFX thread. */
final class EventFilterForm {
    private final InstantSource wall;
    private final ZoneId zone;
    private final Names names;
    private final Map<Field, StringProperty> fields = new EnumMap<>(Field.class);
    private final ObjectProperty<@Nullable MatrixRow> row = new SimpleObjectProperty<>();
    private final ObjectProperty<ObservedEvent.@Nullable Kind> outcome = new SimpleObjectProperty<>();
    private final ReadOnlyObjectWrapper<EventFilter> filter = new ReadOnlyObjectWrapper<>();
    private boolean isClearing;

    /** What is typed. */
    enum Field {
        TEXT,
        KEY,
        OWNER,
        TOKEN,
        NODE,
        FROM,
        UNTIL
    }

    /** What is wrong with what was typed. */
    enum Mistake {
        NO_NUMBER,
        NO_TIME
    }

    /**
     * An empty form.
     *
     * @param wall what times are counted back from
     * @param zone of times that name none
     */
    EventFilterForm(InstantSource wall, ZoneId zone, Names names) {
        this.names = names;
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

    /** The row whose events alone are wanted; null for those of all rows. */
    ObjectProperty<@Nullable MatrixRow> rowProperty() {
        return row;
    }

    /** The outcome that alone is wanted; null for all. */
    ObjectProperty<ObservedEvent.@Nullable Kind> outcomeProperty() {
        return outcome;
    }

    /** What it all comes to. */
    ReadOnlyObjectProperty<EventFilter> filterProperty() {
        return filter.getReadOnlyProperty();
    }

    /** Whether anything is wanted but everything. */
    boolean isEmpty() {
        return row.get() == null
                && outcome.get() == null
                && fields.values().stream().allMatch(typed -> typed.get().isBlank());
    }

    /** Everything is wanted again. */
    void clear() {
        isClearing = true;
        fields.values().forEach(typed -> typed.set(""));
        row.set(null);
        outcome.set(null);
        isClearing = false;
        read();
    }

    /** What is wrong with a field, if anything is. */
    Optional<Mistake> problemOf(Field field) {
        if (text(field).isEmpty()) {
            return Optional.empty();
        }
        return switch (field) {
            case TEXT, KEY, NODE -> Optional.empty();
            case OWNER, TOKEN -> number(field).isPresent() ? Optional.empty() : Optional.of(Mistake.NO_NUMBER);
            case FROM, UNTIL -> times(field).findAny().isPresent() ? Optional.empty() : Optional.of(Mistake.NO_TIME);
        };
    }

    private void read() {
        if (isClearing) {
            return;
        }
        filter.set(new EventFilter(
                EventFilter.words(text(Field.TEXT)),
                EventFilter.whole(text(Field.KEY)),
                number(Field.OWNER),
                number(Field.TOKEN),
                Optional.ofNullable(row.get()),
                Optional.ofNullable(outcome.get()),
                EventFilter.whole(text(Field.NODE)),
                new EventFilter.Times(
                        times(Field.FROM).min().orElse(Long.MIN_VALUE),
                        times(Field.UNTIL).max().orElse(Long.MAX_VALUE)),
                names));
    }

    private String text(Field field) {
        return typed(field).get().strip();
    }

    private OptionalLong number(Field field) {
        return UnsignedText.read(text(field));
    }

    /** A time in the hour that repeats in autumn has two readings. The filter takes the one that hides less. */
    private LongStream times(Field field) {
        return new TimeText(zone, wall.millis()).readings(text(field));
    }
}
