package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.FilterKeys;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.keyboard.KeyNames;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.Bugs;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Holds a window's views in the order of the navigation bar, and tracks which one is open. Use it only on the JavaFX
 * thread.
 */
final class Views {
    static final String OVERVIEW = "overview";
    static final String KEYS = "keys";
    static final String PATTERNS = "patterns";
    static final String CLIENTS = "clients";
    static final String TIMELINE = "timeline";
    static final String EVENTS = "events";
    static final String CONNECT = "connect";
    static final String START = "start";
    /** These views open from the server menu, not from the navigation bar. */
    static final List<String> IN_SERVER_MENU = List.of(CONNECT, "names", "recordings", START);

    private final ReadOnlyObjectWrapper<Optional<ViewEntry>> open = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final LongSupplier shownNanos;
    private List<ViewEntry> all = List.of();
    private Runnable beforeOpening = () -> {};

    Views(LongSupplier shownNanos) {
        this.shownNanos = shownNanos;
    }

    /** Sets what happens whenever a view is asked for, even the one that is open. */
    void beforeOpening(Runnable action) {
        beforeOpening = action;
    }

    /** Sets the views without opening any of them. */
    void setViews(List<ViewEntry> features) {
        all = List.copyOf(features);
    }

    List<ViewEntry> all() {
        return all;
    }

    /** Finds a view by its id, or by the id of one of its parts. */
    Optional<ViewEntry> named(String id) {
        return withId(id).or(() -> ViewParts.viewOf(id).flatMap(this::withId));
    }

    /** Returns the views of the navigation bar from top to bottom. Ctrl+1, Ctrl+2 and so on open them. */
    List<ViewEntry> inNavigationBar() {
        return all.stream()
                .filter(entry -> !IN_SERVER_MENU.contains(entry.id()))
                .toList();
    }

    /** Formats the shortcut that opens the given view, or returns an empty string if there is none. */
    String shortcutOf(String id) {
        return withId(id)
                .map(inNavigationBar()::indexOf)
                .filter(index -> index >= 0)
                .map(index -> KeyNames.of(Shortcut.ofView(index)))
                .orElse("");
    }

    private Optional<ViewEntry> withId(String id) {
        return all.stream().filter(entry -> entry.id().equals(id)).findFirst();
    }

    /** Returns the open view, which is empty only until the first view is opened. */
    ReadOnlyObjectProperty<Optional<ViewEntry>> openProperty() {
        return open.getReadOnlyProperty();
    }

    boolean isOpen(String id) {
        return openId().equals(id);
    }

    String openId() {
        return open.get().map(ViewEntry::id).orElse("");
    }

    /** Returns the id of the open view's tab, or else that of the view. */
    String openPartId() {
        return open.get()
                .flatMap(entry -> entry.view() instanceof View view ? view.shownPart() : Optional.empty())
                .orElse(openId());
    }

    /** Opens the view or the tab with the given id. Does nothing if there is none. */
    void open(String id) {
        named(id).ifPresent(entry -> {
            open(entry);
            if (!entry.id().equals(id) && entry.view() instanceof View view) {
                view.showPart(id);
            }
        });
    }

    void open(ViewEntry entry) {
        beforeOpening.run();
        open.set(Optional.of(entry));
        refresh();
    }

    /** Updates the open view before it is drawn, which would otherwise show what it had when it was last open. */
    void refresh() {
        if (open.get().filter(entry -> entry.view().getScene() != null).isPresent()) {
            tick(shownNanos.getAsLong());
        }
    }

    /** Puts the focus into the open view's filter, and returns whether that view shows one. */
    boolean focusFilter() {
        return open.get()
                .filter(entry -> FilterKeys.focusFilterIn(entry.view()))
                .isPresent();
    }

    void openConnect() {
        open(CONNECT);
    }

    /** Translates all views, including hidden ones, into the current language. */
    void retranslate() {
        all.forEach(entry -> Retranslation.translateTree(entry.view()));
    }

    /** Passes a batch of state changes to all views, including hidden ones. */
    void accept(Frame frame) {
        Bugs.callAll(all, entry -> entry.accept().accept(frame));
    }

    /**
     * Returns the exportable tables and charts of all views, starting with the open view. Each reads its data when it
     * is exported.
     */
    List<Exportable> exports(LongSupplier nanoTime) {
        return Stream.concat(open.get().stream(), all.stream().filter(entry -> !isOpen(entry.id())))
                .flatMap(feature -> feature.exportsAt(nanoTime))
                .toList();
    }

    /** Passes the periodic refresh to the open view. */
    void tick(long nowNanos) {
        open.get().ifPresent(entry -> entry.tick().accept(nowNanos));
    }
}
