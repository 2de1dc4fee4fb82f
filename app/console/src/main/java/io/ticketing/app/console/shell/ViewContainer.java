package io.ticketing.app.console.shell;

import javafx.geometry.Pos;
import javafx.scene.layout.StackPane;

/** The center of the window, which contains the open view. */
final class ViewContainer extends StackPane {
    ViewContainer(Views views) {
        // Content that does not fit is clipped at its end, instead of displacing the rest of the window.
        setMinSize(0, 0);
        setAlignment(Pos.TOP_LEFT);
        views.openProperty()
                .subscribe(open -> open.ifPresent(entry -> getChildren().setAll(entry.view())));
    }
}
