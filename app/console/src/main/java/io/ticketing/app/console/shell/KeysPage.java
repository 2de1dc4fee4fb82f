package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.events.EventsView;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysView;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.acquire.RequestKind;
import io.ticketing.app.console.views.keys.details.DetailsHead;
import io.ticketing.app.console.views.keys.details.DetailsView;
import io.ticketing.app.console.views.keys.details.DetailsViewModel;
import io.ticketing.app.console.views.timeline.KeyTimeline;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.settings.Layout;
import io.ticketing.app.operations.settings.Settings.DisplaySettings;
import io.ticketing.app.operations.settings.SettingsStore;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.input.ContextMenuEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.controlsfx.control.MasterDetailPane;

/**
 * The Keys view: the key table, with the events below it and the details of the selected key next to it. An opened key
 * has the view to itself. Use it only on the JavaFX thread.
 */
final class KeysPage implements View {
    // These least sizes are in pixels at the default text size.
    private static final double DETAILS_WIDTH = 236;
    private static final double EVENTS_HEIGHT = 180;

    private final SettingsStore settings;
    private final ServerLayouts layouts;
    private final SavedColumns columns;
    private final KeysViewModel model;
    private final EventsViewModel events;
    private final EventsView eventsPane;
    private final KeyActions actions;
    private final PinAction pin;

    private final FollowingEvents following;
    private final KeysView keys;
    private final DetailsView details;
    private final KeyTimeline timeline;
    private final StackPane besideTable = new StackPane();
    private final StackPane insteadOfTable = new StackPane();
    private final LongSupplier seenNanos;
    private final MasterDetailPane tables;
    private final MasterDetailPane body;
    private final List<SavedDivider> dividers;
    private boolean awaitsMenu;
    private boolean wasTablePressed;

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
        this.events = new EventsViewModel(
                EventsViewModel.KEPT, services.recordings().wall(), services.names(), services.worker(), services.fx());
        events.setHolders(key -> navigation.keys().row(key).map(KeyRow::holder));
        this.actions = actions;
        this.pin = new PinAction(model, layouts);

        this.following = new FollowingEvents(events.filterProperty());
        this.seenNanos = services.seenClocks().shown();
        this.keys = new KeysView(
                model,
                columns,
                navigation.views()::openConnect,
                actions.formButton(RequestKind.ACQUIRE, "keys-acquire"),
                navigation.findings());
        this.timeline = new KeyTimeline(
                services.source(),
                services.names(),
                services::now,
                services.clocks().pace());
        this.details = new DetailsView(
                new DetailsViewModel(model, events, navigation.queues().forView(), services.source()),
                services.names(),
                navigation.findings(),
                services::seen,
                new DetailsHead(
                        new DetailsHead.Routes(
                                this::openSelected,
                                this::backToTable,
                                keys::deselect,
                                navigation::showTimelineOfSelectedKey),
                        pin.button(),
                        Stream.concat(
                                        actions.buttons().stream(),
                                        Stream.of(navigation.free().button("details-free", this::selectedSubject)))
                                .toList(),
                        actions.obstacle()),
                timeline);
        this.eventsPane = new EventsView(events);
        this.tables = Panes.masterDetail(0.7, keys.tableArea(), Side.BOTTOM, eventsPane);
        this.body = Panes.masterDetail(0.72, tables, Side.RIGHT, besideTable);
        this.dividers =
                List.of(new SavedDivider(tables, layouts, "events"), new SavedDivider(body, layouts, "details"));
        keys.setCenter(new StackPane(body, insteadOfTable));
        if (services.isReplay()) {
            keys.hidePause();
        }
        model.pausedProperty()
                .subscribe((_, isPaused) -> events.pausedProperty().set(isPaused));
        followOpenedKey();
        followRightClicks();
        followDoubleClicks();
        keys.setRowActions(Stream.concat(
                        actions.menuItems().stream(),
                        Stream.of(navigation.free().menuItem(this::selectedSubject), pin.menuItem()))
                .toList());
        keys.setMultiSelectionAction(actions.buttonForSeveral());

        keys.eventsWantedProperty().set(layouts.now().eventsOpen());
        keys.sceneProperty().addListener((_, _, _) -> followFilter());
        layouts.add(new ServerLayouts.Part(this::saveTable, this::arrangeTable));
    }

    private void followOpenedKey() {
        besideTable.getChildren().add(details);
        insteadOfTable.visibleProperty().bind(model.openedProperty());
        body.visibleProperty().bind(model.openedProperty().not());
        insteadOfTable.addEventHandler(KeyEvent.KEY_PRESSED, event -> {
            if (event.getCode() == KeyCode.ESCAPE) {
                backToTable();
            }
        });
        model.selectedKeyProperty().addListener((_, _, _) -> followTimeline());
        model.openedProperty().addListener((_, _, isOpened) -> {
            (isOpened ? insteadOfTable : besideTable).getChildren().setAll(details);
            followTimeline();
            tick(seenNanos.getAsLong());
            if (isOpened) {
                details.requestFocus();
            }
        });
    }

    private void followTimeline() {
        timeline.show(selected().filter(_ -> model.openedProperty().get()));
    }

    private Optional<Key> selected() {
        return Optional.ofNullable(model.selectedKeyProperty().get());
    }

    private Optional<Subject> selectedSubject() {
        return selected().map(Subject.OfKey::new);
    }

    private void openSelected() {
        selected().ifPresent(model::open);
    }

    private void backToTable() {
        model.closeOpened();
        selected().ifPresent(model::reveal);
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

    /** The first click opens the pane, which may lie under the pointer. The second must not press one of its buttons. */
    private void followDoubleClicks() {
        tables.addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> wasTablePressed = true);
        besideTable.addEventFilter(MouseEvent.MOUSE_PRESSED, event -> {
            wasTablePressed &= event.getClickCount() > 1;
            if (wasTablePressed) {
                event.consume();
                openSelected();
            }
        });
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
        besideTable.setMinWidth(ratio * DETAILS_WIDTH);
        dividers.forEach(SavedDivider::place);
    }

    /**
     * Stores the filter in the layout, but only for a saved server. A filter hides keys, so it must not carry over to
     * an unrelated server.
     */
    private Layout saveTable(Layout layout) {
        KeyFilter now = model.ownFilter();
        return layout.withEventsOpen(keys.eventsWantedProperty().get())
                .with(
                        layouts.profile().isPresent()
                                ? new Layout.Filter(now.text(), now.contendedOnly(), now.expiredOnly(), now.oursOnly())
                                : Layout.Filter.NONE);
    }

    private void arrangeTable(Layout layout) {
        keys.eventsWantedProperty().set(layout.eventsOpen());
        Layout.Filter filter = layout.filter();
        keys.arrange(columns);
        model.filterProperty().set(new KeyFilter(filter.text(), filter.contended(), filter.expired(), filter.ours()));
    }

    @Override
    public void accept(Frame frame) {
        keys.accept(frame);
        timeline.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (!model.openedProperty().get()) {
            followFilter();
            fitPanes();
            keys.tick(nowNanos);
            eventsPane.tick(nowNanos);
        }
        details.tick(nowNanos);
        pin.refresh();
    }

    /** Pauses or resumes the table, and with it the events below. */
    void pause() {
        model.pausedProperty().set(!model.pausedProperty().get());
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
