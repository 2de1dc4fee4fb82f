package io.ticketing.app.ui.shell;

import io.ticketing.app.settings.Layout;
import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.SettingsKeeper;
import io.ticketing.app.state.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Saves and restores a separate layout for each saved server. All other servers share one layout. Use this class only
 * on the JavaFX thread.
 */
final class LayoutPerServer {
    private final SettingsKeeper settings;
    private final List<Part> parts = new ArrayList<>();
    private Optional<Target> target = Optional.empty();

    /**
     * A part of the window that the operator can arrange.
     *
     * @param note stores the part's current arrangement in a layout
     * @param show arranges the part according to a layout
     */
    record Part(UnaryOperator<Layout> note, Consumer<Layout> show) {}

    LayoutPerServer(SettingsKeeper settings) {
        this.settings = settings;
    }

    /** Registers a part. The part keeps its current arrangement until the server changes. */
    void add(Part part) {
        parts.add(part);
    }

    Layout now() {
        return target.map(settings.now()::layoutOf)
                .orElseGet(() -> settings.now().layout());
    }

    /** Returns the saved server that the current layout belongs to, if any. */
    Optional<Profile> profile() {
        return target.flatMap(settings.now().profiles()::of);
    }

    void change(UnaryOperator<Layout> change) {
        settings.change(
                now -> target.map(server -> now.arranged(server, change)).orElseGet(() -> now.arranged(change)));
    }

    /** Saves the current layout and applies that of the given server. Without a server, the layout stays as it is. */
    void moveTo(Optional<Target> next) {
        if (next.isEmpty() || next.map(Target::clientText).equals(target.map(Target::clientText))) {
            return;
        }
        note();
        target = next;
        Layout layout = now();
        parts.forEach(part -> part.show().accept(layout));
    }

    /** Saves the current arrangement of all parts. */
    void note() {
        change(layout -> {
            Layout noted = layout;
            for (Part part : parts) {
                noted = part.note().apply(noted);
            }
            return noted;
        });
    }
}
