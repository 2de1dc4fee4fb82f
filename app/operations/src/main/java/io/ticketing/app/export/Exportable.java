package io.ticketing.app.export;

import io.ticketing.app.drawing.Drawing;
import java.util.function.Supplier;

/** Something that can be exported as it is at that moment. */
public sealed interface Exportable {
    /** Names it for strings, files and tests. */
    String id();

    /** The same, but this is done first, on the thread of the views. */
    default Exportable after(Runnable first) {
        return switch (this) {
            case Table(String id, var now) -> new Table(id, after(first, now));
            case Chart(String id, var drawing) -> new Chart(id, after(first, drawing));
        };
    }

    private static <T> Supplier<T> after(Runnable first, Supplier<T> then) {
        return () -> {
            first.run();
            return then.get();
        };
    }

    /** A table; {@code now} is asked on the thread of the views, and what it returns on another. */
    record Table(String id, Supplier<? extends TableSnapshot> now) implements Exportable {}

    /** A chart; {@code drawing} is asked likewise. */
    record Chart(String id, Supplier<Drawing> drawing) implements Exportable {}
}
