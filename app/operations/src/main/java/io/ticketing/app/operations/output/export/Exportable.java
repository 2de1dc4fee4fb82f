package io.ticketing.app.operations.output.export;

import io.ticketing.app.operations.output.drawing.Drawing;
import java.util.function.Supplier;

/** A table or chart whose current content can be exported. */
public sealed interface Exportable {
    /** Returns the id that is used in the keys of translated texts, file names and tests. */
    String id();

    /** Returns an exportable that runs {@code first} on the JavaFX thread before it takes the content. */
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

    /** A table. {@code now} is called on the JavaFX thread, and its result is evaluated on another thread. */
    record Table(String id, Supplier<? extends TableSnapshot> now) implements Exportable {}

    /** A chart. {@code drawing} is called on the JavaFX thread. */
    record Chart(String id, Supplier<Drawing> drawing) implements Exportable {}
}
