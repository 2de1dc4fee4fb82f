package io.ticketing.app.ui.kit;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import java.util.List;
import java.util.function.Supplier;

/** What the window asks of a view that its rail leads to. On the JavaFX thread. */
public interface View {
    /** Takes what happened since the last frame, also while the view is hidden. */
    default void accept(Frame frame) {}

    /** Lets times move and takes what is new; only while the view is shown, and before something of it is exported. */
    default void tick(long nowNanos) {}

    /** It was opened by the id of a former view that it has taken in, such as "audit": brings that part to the front. */
    default void showPart(String formerId) {}

    /** What can be exported of it, first what it shows; {@code now} is the moment that is shown. */
    default List<Exportable> exports(Supplier<Instants> now) {
        return List.of();
    }
}
