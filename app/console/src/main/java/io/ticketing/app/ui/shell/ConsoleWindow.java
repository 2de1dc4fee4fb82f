package io.ticketing.app.ui.shell;

import io.ticketing.app.desktop.DesktopNotices;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.settings.Settings.Language;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.Target;
import io.ticketing.app.support.SupportBundle;
import io.ticketing.app.ui.alarms.ThresholdsForm;
import io.ticketing.app.ui.drill.OwnFaults;
import io.ticketing.app.ui.keys.KeysViewModel;
import io.ticketing.app.ui.kit.CutTextTooltip;
import io.ticketing.app.ui.kit.LiveTable;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.names.NamesViewModel;
import io.ticketing.app.ui.overview.FindingNotifier;
import io.ticketing.app.ui.overview.OverviewViewModel;
import io.ticketing.app.ui.palette.Palette;
import io.ticketing.app.ui.tour.TourPane;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import javafx.scene.Scene;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** The root of the console's window. It assembles the window's parts and forwards each frame and tick to them. */
public final class ConsoleWindow extends BorderPane {
    private final Texts texts = Texts.beside(ConsoleWindow.class);
    private final ConsoleServices services;
    private final Views views = new Views();
    private final Navigation navigation;
    private final Appearance appearance;
    private final LanguageSwitch languages;
    private final LayoutPerServer layouts;
    private final Notices notices;
    private final FindingNotifier bell;
    private final CurrentServer server;
    private final KeyActions actions;
    private final NamesViewModel names;
    private final KeysPage keysRoom;
    private final WindowDialogs dialogs;
    private final TopBar topBar;
    private final Footer footer;
    private final TourPane tour;
    private final PaletteCommands commands;
    private ConsoleState state = ConsoleState.EMPTY;

    /** Creates the window's content, which has no server until the first frame arrives. */
    public ConsoleWindow(ConsoleServices given) {
        Theming.applyBase(given.settings().now().theme());
        this.services = given.asking(() -> state.target());
        this.navigation = Navigation.between(views, services);
        this.appearance = new Appearance(services.settings(), views::resizeColumns);
        this.languages = new LanguageSwitch(services.settings(), this);
        this.layouts = new LayoutPerServer(services.settings());
        this.notices = new Notices(services.clocks().pace(), services.names(), appearance::isStill);
        OverviewViewModel overview = new OverviewViewModel(
                services.insights(),
                services.alarms(),
                services.isPast() ? () -> OwnFaults.NONE : services.drill()::ownFaults,
                services::now,
                services.names());
        this.bell = new FindingNotifier(overview, this::isQuiet, notices::sayWhereSeen, () -> open(Views.OVERVIEW));
        this.topBar = new TopBar(
                services,
                views,
                bell.badge(),
                () -> Optional.ofNullable(keys().selectedKeyProperty().get()));
        this.server = new CurrentServer(layouts, topBar, views, notices);
        this.actions = new KeyActions(
                navigation.keys(),
                () -> state,
                services.intents(),
                navigation::prepareAcquire,
                this::window,
                services.names(),
                services.isPast());
        this.keysRoom = new KeysPage(services, navigation, actions, layouts);
        this.dialogs = dialogs();
        // The names file gets its own thread, because a shared directory may hang and must not block the worker.
        this.names = new NamesViewModel(
                services.settings(),
                services.names(),
                Executors.newSingleThreadExecutor(
                        Thread.ofVirtual().name("console-names").factory()),
                services.fx(),
                problem -> say(Texts.said(problem)));
        LiveTable.nameWithin(this, services.names());
        views.offer(new FeatureMaker(services, navigation, keysRoom, dialogs)
                .make(overview, names, this::beginTour, notices::say));
        this.tour = new TourPane(services.isPast() ? List.of() : tourStops().all());
        this.footer = new Footer(tour, dialogs::openExport);
        this.commands = new PaletteCommands(views, actions, navigation.keys(), windowCommands()::all);
        layOut();
        views.open(services.isPast() ? Views.KEYS : Views.START);
        if (!services.isPast()) {
            server.follow(services.servers());
        }
        hearKeys();
        CutTextTooltip.install(this);
    }

    private boolean isQuiet() {
        return services.isPast() || services.settings().now().alarms().quiet();
    }

    private WindowDialogs dialogs() {
        SupportCommand support =
                new SupportCommand(SupportBundle.ofThisProgram(), services.worker(), services.fx(), notices::say);
        return new WindowDialogs(
                this::window,
                services.settings(),
                appearance,
                languages,
                views,
                services.clocks().shown(),
                support,
                new ThresholdsForm(services.alarms(), services.settings()),
                services.fx());
    }

    private void beginTour() {
        tour.begin();
    }

    private TourStops tourStops() {
        return new TourStops(navigation, keysRoom, topBar.bar(), () -> state, services.intents());
    }

    private WindowCommands windowCommands() {
        return new WindowCommands(dialogs, services.intents(), this::beginTour, services.isPast());
    }

    private void layOut() {
        if (services.isPast()) {
            getStyleClass().add("past");
        }
        setTop(topBar);
        setLeft(new Rail(views, dialogs, this::openPalette));
        setCenter(new OpenView(views));
        setBottom(footer);
        getChildren().add(tour.frame());
    }

    private void openPalette() {
        Palette.show(window(), commands::offer, commands::offerKeys);
    }

    /** Installs the shortcuts on the scene, which receives key events even while no node has the focus. */
    private void hearKeys() {
        Keyboard keyboard = new Keyboard(navigation, keysRoom, dialogs, this::openPalette, topBar.replay());
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null) {
                keyboard.listenTo(scene);
                appearance.dress(scene);
            }
        });
    }

    private @Nullable Window window() {
        Scene scene = getScene();
        return scene == null ? null : scene.getWindow();
    }

    /** Shows the changes since the last frame. */
    public void accept(Frame frame) {
        if (state.target().isPresent()
                && !state.target()
                        .map(Target::endpoints)
                        .equals(frame.state().target().map(Target::endpoints))) {
            navigation.leaveServer();
        }
        state = frame.state();
        boolean isChosenNow = server.moveTo(state.target());
        names.moveTo(state.target());
        views.accept(frame);
        topBar.accept(state);
        if (!services.isPast()) {
            notices.accept(frame);
        }
        actions.refresh();
        if (isChosenNow) {
            server.enter();
        }
        if (!services.isPast()) {
            services.recordings().past().ifPresent(past -> past.accept(state));
        }
    }

    /** Updates everything that depends on the time. */
    public void tick(long nowNanos) {
        topBar.tick(state, nowNanos);
        footer.tick(state, nowNanos);
        notices.tick(nowNanos);
        bell.tick(nowNanos);
        navigation.patterns().followNames();
        views.tick(nowNanos);
        tour.tick();
        names.tick(services.clocks().paceNanos());
    }

    /** Shows a notice at the bottom left. Repeated notices are suppressed. */
    public void say(String notice) {
        notices.say(texts.text("notice.settings", notice));
    }

    /** Shows a notice about an unexpected error, with a button that copies the details. The console keeps running. */
    public void sayError(String line, String details) {
        notices.sayError(texts.text("notice.error", line), details);
    }

    /** Switches the language, and keeps selections, typed text and filters. Call it on the JavaFX thread. */
    public void speak(Language language) {
        languages.speak(language);
    }

    /** Translates the whole window into the current language. */
    void sayAgain() {
        Retranslation.of(this);
        views.sayAgain();
        accept(Frame.again(state));
    }

    /** Applies the theme and size that were chosen in another window. */
    void dressAgain() {
        appearance.dressAgain();
    }

    /** Restores the window's saved position and size. Call it before the stage is shown. */
    public void placeIn(Stage stage) {
        WindowPlace.show(stage, layouts.now());
        layouts.add(new LayoutPerServer.Part(
                layout -> WindowPlace.note(stage, layout), layout -> WindowPlace.show(stage, layout)));
    }

    /** Sets the window over which notices appear. Call it once that window is shown. */
    public void shownIn(Window window) {
        notices.owner(window);
    }

    /** Enables desktop notifications. */
    public void tellOutside(DesktopNotices desktop) {
        notices.outside(desktop);
    }

    /** Saves the current layout. Call it while the window is still on the screen. */
    public void saveLayout() {
        layouts.note();
    }

    /** Closes an open force-release dialog, so that the window can close. */
    public void closeDialogs() {
        actions.closeDialog();
    }

    /** Opens the view with the given id, as defined in {@link FeatureMaker} or {@link FormerViews}. */
    public void open(String featureId) {
        views.open(featureId);
    }

    /** Opens the Keys view and selects the given key. */
    public void show(Key key) {
        navigation.lead(new Subject.OfKey(key));
    }

    /** Opens the view that is open in the other window, if this window has it, and selects the same key. */
    public void lookLike(ConsoleWindow other) {
        keys().selectedKeyProperty().set(other.keys().selectedKeyProperty().get());
        open(other.views.openId());
    }

    /** Applies the theme and the language that were chosen while this window was hidden. */
    public void shownAgain() {
        dressAgain();
        sayAgain();
    }

    public KeysViewModel keys() {
        return navigation.keys();
    }

    /** Returns the statistics and findings that the views show. */
    public Insights insights() {
        return services.insights();
    }
}
