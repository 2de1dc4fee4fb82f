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
 * Has the console look for each saved server as it was left there. What is not connected to a saved one shares one
 * arrangement. On the JavaFX thread.
 */
final class LayoutPerServer {
    private final SettingsKeeper settings;
    private final List<Part> parts = new ArrayList<>();
    private Optional<Target> target = Optional.empty();

    /**
     * Something that an operator arranges.
     *
     * @param note puts how it stands into a layout
     * @param show has it stand as a layout says
     */
    record Part(UnaryOperator<Layout> note, Consumer<Layout> show) {}

    LayoutPerServer(SettingsKeeper settings) {
        this.settings = settings;
    }

    /** Looks after this one too, which stands as at the start. */
    void add(Part part) {
        parts.add(part);
    }

    Layout now() {
        return target.map(settings.now()::layoutOf)
                .orElseGet(() -> settings.now().layout());
    }

    /** The saved server that it is for, if it is for one. */
    Optional<Profile> profile() {
        return target.flatMap(settings.now().profiles()::of);
    }

    void change(UnaryOperator<Layout> change) {
        settings.change(
                now -> target.map(server -> now.arranged(server, change)).orElseGet(() -> now.arranged(change)));
    }

    /** Notes how everything stands, and arranges it for another server. Without one it stays as it is. */
    void moveTo(Optional<Target> next) {
        if (next.isEmpty() || next.map(Target::clientText).equals(target.map(Target::clientText))) {
            return;
        }
        note();
        target = next;
        Layout layout = now();
        parts.forEach(part -> part.show().accept(layout));
    }

    /** Writes down how everything stands. */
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
