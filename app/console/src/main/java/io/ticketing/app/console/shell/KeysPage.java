package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.events.EventsView;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysView;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.acquire.RequestKind;
import io.ticketing.app.console.views.keys.details.DetailsView;
import io.ticketing.app.console.views.keys.details.DetailsViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.settings.Layout;
import io.ticketing.app.operations.settings.Settings.DisplaySettings;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.MouseEvent;
import org.controlsfx.control.MasterDetailPane;

/**
 * The Keys view: the key table, with the events below it and the details of the selected key next to it. Use it only on
 * the JavaFX thread.
 */
final class KeysPage implements View {
    // These least sizes are in pixels at the default text size.
    private static final double DETAILS_WIDTH = 236;
    private static final double EVENTS_HEIGHT = 180;

    /** Whether the events are open is saved among the dividers, as 1 or 0, which earlier releases keep and ignore. */
    private static final String EVENTS_OPEN = "eventsOpen";

    /** Just under a second, so that the ticks' jitter does not make the page skip one. */
    private static final long CALM_REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final SettingsStore settings;
    private final ServerLayouts layouts;
    private final SavedColumns columns;
    private final KeysViewModel model;
    private final EventsViewModel events;
    private final EventsView eventsPane;
    private final KeyActions actions;
    private final PinAction pin;

    private final FollowingEvents following;
    private final LongSupplier paceNanos;
    private final KeysView keys;
    private final DetailsView details;
    private final MasterDetailPane tables;
    private final MasterDetailPane body;
    private final List<SavedDivider> dividers;
    private boolean awaitsMenu;
    private long refreshedNanos;

    /**
     * Creates the page.
     *
     * @param actions the actions to offer for the selected key
     */
    KeysPage(ConsoleServices services, Navigation navigation, KeyActions actions, ServerLayouts layouts) {
        this.settings = services.settings();
        this.layouts = layouts;
        this.columns = new SavedColumns(layouts);
        this.model = navigation.keys();
        this.events =
                new EventsViewModel(services.recordings().wall(), services.names(), services.worker(), services.fx());
        events.setHolders(key -> navigation.keys().row(key).map(KeyRow::holder));
        this.actions = actions;
        this.pin = new PinAction(model, layouts);

        this.following = new FollowingEvents(events.filterProperty());
        this.paceNanos = services.clocks().pace();
        this.refreshedNanos = paceNanos.getAsLong() - CALM_REFRESH_NANOS;
        this.keys = new KeysView(
                model,
                services::now,
                columns,
                navigation.views()::openConnect,
                actions.formButton(RequestKind.ACQUIRE, "keys-acquire"),
                navigation.findings());
        this.details = new DetailsView(
                new DetailsViewModel(
                        model,
                        events,
                        wanted -> services.intents().accept(new Intent.WatchQueues(wanted)),
                        services.source()),
                services.names(),
                navigation.findings(),
                services::now,
                keys::deselect);
        this.eventsPane = new EventsView(events);
        this.tables = Panes.masterDetail(0.7, keys.tableArea(), Side.BOTTOM, eventsPane);
        this.body = Panes.masterDetail(0.75, tables, Side.RIGHT, details);
        this.dividers =
                List.of(new SavedDivider(tables, layouts, "events"), new SavedDivider(body, layouts, "details"));
        keys.setCenter(body);
        followRightClicks();
        keys.setRowActions(Stream.concat(actions.menuItems().stream(), Stream.of(pin.menuItem()))
                .toList());
        keys.setMultiSelectionAction(actions.buttonForSeveral());
        details.setActions(pin.button(), navigation::showTimelineOfSelectedKey, actions.buttons(), actions.obstacle());
        keys.eventsWantedProperty().set(areEventsOpenIn(layouts.now()));
        keys.sceneProperty().addListener((_, _, _) -> followFilter());
        layouts.add(new ServerLayouts.Part(this::saveTable, this::arrangeTable));
    }

    /**
     * Windows asks for the context menu only at the end of a right click. The details must not open under the pointer
     * before that.
     */
    private void followRightClicks() {
        keys.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> awaitsMenu = event.isSecondaryButtonDown());
        keys.addEventFilter(MouseEvent.MOUSE_RELEASED, _ -> awaitsMenu = false);
        keys.addEventFilter(ContextMenuEvent.CONTEXT_MENU_REQUESTED, _ -> awaitsMenu = false);
    }

    private void followFilter() {
        following.follow(keys.getScene() != null && keys.eventsWantedProperty().get() ? model.eventSearch() : "");
    }

    /** Shows the details while a key is selected, and the events if the operator has opened them. */
    private void fitPanes() {
        double ratio = (double) settings.current().comfort().percent() / DisplaySettings.DEFAULT_PERCENT;
        tables.setShowDetailNode(keys.eventsWantedProperty().get());
        if (!awaitsMenu) {
            body.setShowDetailNode(model.selectedKeyProperty().get() != null);
        }
        // A pane clears this minimum whenever it opens its detail.
        eventsPane.setMinHeight(Math.min(ratio * EVENTS_HEIGHT, tables.getHeight() / 2));
        details.setMinWidth(ratio * DETAILS_WIDTH);
        dividers.forEach(SavedDivider::place);
    }

    /**
     * Stores the filter in the layout, but only for a saved server. A filter hides keys, so it must not carry over to
     * an unrelated server.
     */
    private Layout saveTable(Layout layout) {
        KeyFilter now = model.ownFilter();
        return layout.withSplit(EVENTS_OPEN, keys.eventsWantedProperty().get() ? 1 : 0)
                .with(
                        layouts.profile().isPresent()
                                ? new Layout.Filter(now.text(), now.contendedOnly(), now.expiredOnly(), now.oursOnly())
                                : Layout.Filter.NONE);
    }

    private static boolean areEventsOpenIn(Layout layout) {
        return layout.splits().getOrDefault(EVENTS_OPEN, 0.0) > 0;
    }

    private void arrangeTable(Layout layout) {
        keys.eventsWantedProperty().set(areEventsOpenIn(layout));
        Layout.Filter filter = layout.filter();
        keys.arrange(columns);
        keys.narrow(new KeyFilter(filter.text(), filter.contended(), filter.expired(), filter.ours()));
    }

    @Override
    public void accept(Frame frame) {
        keys.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (!isRefreshDue()) {
            return;
        }
        followFilter();
        fitPanes();
        keys.tick(nowNanos);
        eventsPane.tick(nowNanos);
        details.tick(nowNanos);
        pin.refresh();
    }

    /** Each refresh of a busy table costs a layout and a repaint, and one a second is enough for somebody who only watches. */
    private boolean isRefreshDue() {
        long now = paceNanos.getAsLong();
        boolean isDue = !Ticker.isCalm(keys) || now - refreshedNanos >= CALM_REFRESH_NANOS;
        refreshedNanos = isDue ? now : refreshedNanos;
        return isDue;
    }

    /**
     * Shows only the given keys, regardless of the filter, and selects the first. A button labeled with the title leads
     * back to all keys.
     *
     * @param keys selects the keys; it is called on a worker thread
     */
    void showOnly(String title, Predicate<Key> keys) {
        model.showOnly(title, keys);
    }

    /** Pauses or resumes the events below the table, if they are open. */
    void pauseEvents() {
        if (keys.eventsWantedProperty().get()) {
            events.pausedProperty().set(!events.pausedProperty().get());
        }
    }

    /** Returns the root node of the page. */
    Node view() {
        return keys;
    }

    KeysView keys() {
        return keys;
    }

    DetailsView details() {
        return details;
    }

    EventsViewModel events() {
        return events;
    }

    PinAction pin() {
        return pin;
    }

    KeyActions actions() {
        return actions;
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return keys.exports(now);
    }
}
