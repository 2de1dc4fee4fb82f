package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.output.export.Exportable;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.kordamp.ikonli.Ikon;

/**
 * A view that the navigation bar can open.
 *
 * @param id identifies the view for the navigation bar, the shortcuts and the tests
 * @param title the label in the navigation bar
 * @param accept receives each batch of state changes, even while the view is hidden
 * @param tick updates times and picks up new data; it is called only while the view is shown, and before an export
 * @param exports supplies the tables and charts that the view can export, starting with the one that it shows
 */
public record ViewEntry(
        String id,
        String title,
        Ikon icon,
        Node view,
        Consumer<Frame> accept,
        LongConsumer tick,
        Supplier<List<Exportable>> exports) {
    /**
     * Returns the view's exportable tables and charts. Exporting one refreshes the view first, because a hidden view is
     * not kept up to date.
     */
    Stream<Exportable> exportsAt(LongSupplier nanoTime) {
        return exports.get().stream().map(one -> one.after(() -> tick.accept(nanoTime.getAsLong())));
    }
}
