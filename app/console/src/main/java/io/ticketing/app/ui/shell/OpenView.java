package io.ticketing.app.ui.shell;

import javafx.geometry.Pos;
import javafx.scene.layout.StackPane;

/** The middle of the window, where the view stands that is open. */
final class OpenView extends StackPane {
    OpenView(Views views) {
        // What has no room goes out of sight at its end, and leaves the rest of the window in place.
        setMinSize(0, 0);
        setAlignment(Pos.TOP_LEFT);
        views.openProperty()
                .subscribe(open -> open.ifPresent(feature -> getChildren().setAll(feature.view())));
    }
}
