package io.ticketing.app.console.kit;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A view that the window's navigation bar can show. All methods are called on the JavaFX thread. */
public interface View {
    /**
     * Receives a frame, which is the batch of state changes since the previous call. It is also called while the view
     * is hidden.
     */
    default void accept(Frame frame) {}

    /**
     * Updates times and picks up new data. It is called only while the view is shown, and before an export from the
     * view. The calls come four times per second, and more often after input or while the view asks the
     * {@code Ticker} for more.
     */
    default void tick(long nowNanos) {}

    /** Brings one of this view's tabs or panes to the front, when the view is opened by that part's id, such as "clients". */
    default void showPart(String id) {}

    /** Returns the id with which {@link #showPart} brings the present tab to the front, if this view has tabs. */
    default Optional<String> shownPart() {
        return Optional.empty();
    }

    /**
     * Returns the tables and charts that the view can export, starting with the one that it shows. {@code now} supplies
     * the displayed time.
     */
    default List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of();
    }
}
