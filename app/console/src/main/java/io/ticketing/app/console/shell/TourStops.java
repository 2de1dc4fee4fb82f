package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.start.StartView;
import io.ticketing.app.console.shell.tour.TourStep;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;

/**
 * Defines the stops of the guided tour and how to navigate to each. Use it only on the JavaFX thread.
 *
 * @param bar the bar that shows what the console is connected to
 * @param state supplies the displayed state
 */
record TourStops(
        Navigation navigation, KeysPage keysPage, Node bar, Supplier<ConsoleState> state, Consumer<Intent> intents) {
    List<TourStep> all() {
        return List.of(
                new TourStep("start", view(Views.START), this::showIntroduction),
                new TourStep("bar", bar, this::showSandbox),
                stopAt(Views.OVERVIEW),
                new TourStep("keys", keysPage.keys().tableArea(), this::showKeys),
                new TourStep("details", keysPage.details(), this::showBusiestKey),
                stopAt("blockers"),
                stopAt("patterns"),
                new TourStep("timeline", navigation.timeline(), this::showTimeline),
                stopAt("events"),
                stopAt("nodes"),
                stopAt("actions"),
                stopAt("rows"),
                stopAt(Views.CONNECT));
    }

    private TourStep stopAt(String id) {
        return new TourStep(id, view(id), () -> navigation.views().open(id));
    }

    private Node view(String id) {
        return navigation.views().named(id).orElseThrow().view();
    }

    private void showIntroduction() {
        navigation.views().open(Views.START);
        if (view(Views.START) instanceof StartView start) {
            start.showIntroduction();
        }
    }

    private void showSandbox() {
        if (!state.get().sandbox()) {
            intents.accept(new Intent.StartSandbox(true));
        }
        navigation.views().open(Views.OVERVIEW);
    }

    private void showKeys() {
        navigation.views().open(Views.KEYS);
    }

    private void showBusiestKey() {
        showKeys();
        KeysViewModel keys = navigation.keys();
        keys.busiest().ifPresent(keys.selectedKeyProperty()::set);
    }

    /** Opens the timeline, for the selected key if there is one. */
    private void showTimeline() {
        navigation.showTimelineOfSelectedKey();
        navigation.views().open("timeline");
    }
}
