package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.analysis.free.Availability;
import io.ticketing.app.operations.analysis.free.FreeWatches;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;

/** Offers "Tell me when it is free", and tells it once. Use this class only on the JavaFX thread. */
public final class FreeNotifier {
    private final Texts texts = Texts.forPackageOf(FreeNotifier.class);
    private final Optional<FreeWatches> watches;
    private final NameLookup names;
    private final Supplier<ConsoleState> shown;
    private final List<Runnable> refreshers = new ArrayList<>();

    /**
     * Creates the notifier of one window.
     *
     * @param watches is empty if the window shows the past, in which nothing can be waited for
     * @param shown supplies the state that the window shows
     */
    public FreeNotifier(Optional<FreeWatches> watches, NameLookup names, Supplier<ConsoleState> shown) {
        this.watches = watches;
        this.names = names;
        this.shown = shown;
    }

    /** Creates a button that is pressed in for as long as the console waits for the supplied subject. */
    public ToggleButton button(String id, Supplier<? extends Optional<? extends Subject>> subject) {
        ToggleButton button = new ToggleButton(texts.text("free.ask"));
        FontIcon icon = Icons.of(MaterialDesignB.BELL_PLUS_OUTLINE);
        button.setId(id);
        button.setGraphic(icon);
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setVisible(watches.isPresent());
        button.setManaged(watches.isPresent());
        button.setOnAction(_ -> subject.get().ifPresent(button.isSelected() ? this::start : this::cancel));
        refreshers.add(() -> {
            Optional<? extends Subject> now = subject.get();
            button.setSelected(now.filter(this::isAwaited).isPresent());
            button.setDisable(!button.isSelected() && now.filter(this::canStart).isEmpty());
            icon.setIconCode(button.isSelected() ? MaterialDesignB.BELL_RING : MaterialDesignB.BELL_PLUS_OUTLINE);
        });
        return button;
    }

    /** Creates the same offer for a context menu. */
    public MenuItem menuItem(Supplier<? extends Optional<? extends Subject>> subject) {
        MenuItem item = new MenuItem(texts.text("free.ask"));
        item.setOnAction(_ -> subject.get().ifPresent(this::start));
        refreshers.add(
                () -> item.setDisable(subject.get().filter(this::canStart).isEmpty()));
        return item;
    }

    private boolean isAwaited(Subject subject) {
        return watches.filter(all -> all.has(subject)).isPresent();
    }

    private boolean canStart(Subject subject) {
        return shown.get().nodes().hasAnyAnswered()
                && watches.filter(all -> all.canStart(subject)).isPresent();
    }

    private void start(Subject subject) {
        watches.ifPresent(all -> all.start(subject, shown.get()));
    }

    void cancel(Subject subject) {
        watches.ifPresent(all -> all.cancel(subject));
    }

    List<FreeWatches.Watch> all() {
        return watches.map(FreeWatches::all).orElse(List.of());
    }

    String nameOf(Subject subject) {
        return SubjectNames.name(subject, names);
    }

    /** Brings the buttons up to date. */
    public void refresh() {
        refreshers.forEach(Runnable::run);
    }

    /** Tells of each watch that has ended. The notice has the time, because it may be read much later. */
    public void announce(Notifier notifier, long wallMillis) {
        for (FreeWatches.Watch ended : watches.map(FreeWatches::takeEnded).orElse(List.of())) {
            Availability result = ended.availability();
            String name = nameOf(ended.subject());
            if (result.kind() == Availability.Kind.FREE) {
                notifier.inform(texts.text("free.notice", name, Formats.clockTime(wallMillis), result.text()));
            } else {
                notifier.warn(texts.text("free.ended", name, result.text()));
            }
        }
    }
}
