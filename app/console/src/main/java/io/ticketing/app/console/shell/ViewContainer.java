package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/** The center of the window, which contains the open view. */
final class ViewContainer extends StackPane {
    private final Views views;
    private final Label loading =
            Labels.of(Texts.forPackageOf(ViewContainer.class).text("view.loading"), "hint");
    private boolean isLoading;

    ViewContainer(Views views) {
        this.views = views;
        setAlignment(loading, Pos.CENTER);
        // Content that does not fit is clipped at its end, instead of displacing the rest of the window.
        setMinSize(0, 0);
        setAlignment(Pos.TOP_LEFT);
        views.openProperty().subscribe(open -> open.ifPresent(entry -> show(entry.view())));
    }

    /** Hides the view until a replay has its first data, because it would ask the user to connect to a server. */
    void setLoading(boolean next) {
        if (isLoading != next) {
            isLoading = next;
            views.openProperty().getValue().ifPresent(entry -> show(entry.view()));
        }
    }

    private void show(Node view) {
        view.setVisible(!isLoading);
        if (!getChildren().contains(view)) {
            getChildren().setAll(view);
        }
        getChildren().remove(loading);
        if (isLoading) {
            getChildren().add(loading);
        }
    }
}
