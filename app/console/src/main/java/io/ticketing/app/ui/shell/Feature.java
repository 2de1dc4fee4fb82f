package io.ticketing.app.ui.shell;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.fx.Frame;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.kordamp.ikonli.Ikon;

/**
 * A view that the rail leads to.
 *
 * @param id names the view for the rail, the shortcuts and the tests
 * @param title on the rail
 * @param accept shows what happened since the last frame, also while the view is hidden
 * @param tick lets times move and takes what is new, only while the view is shown and when something of it is exported
 * @param exports what can be exported of it, first what it shows
 */
public record Feature(
        String id,
        String title,
        Ikon icon,
        Node view,
        Consumer<Frame> accept,
        LongConsumer tick,
        Supplier<List<Exportable>> exports) {
    /** What can be exported; a hidden view takes what is new just before, since it does not by itself. */
    Stream<Exportable> exportsAt(LongSupplier nanoTime) {
        return exports.get().stream().map(one -> one.after(() -> tick.accept(nanoTime.getAsLong())));
    }
}
