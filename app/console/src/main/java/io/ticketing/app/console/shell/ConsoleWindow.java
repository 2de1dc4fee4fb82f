package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.kit.TruncatedTextTooltip;
import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.console.shell.palette.CommandPalette;
import io.ticketing.app.console.shell.palette.PaletteCommand;
import io.ticketing.app.console.shell.tour.TourPane;
import io.ticketing.app.console.status.NoticeLog;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.acquire.RequestKind;
import io.ticketing.app.console.views.keys.forcerelease.ReleaseFollowUps;
import io.ticketing.app.console.views.keys.own.OwnLockAlerts;
import io.ticketing.app.console.views.keys.own.OwnRequestsBar;
import io.ticketing.app.console.views.overview.FindingNotifier;
import io.ticketing.app.console.views.overview.OverviewNote;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.console.views.overview.alarms.ThresholdsForm;
import io.ticketing.app.drills.demo.DemoService;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.desktop.DesktopNotifier;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.replay.SavedIncident;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.Settings.Language;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.support.bundle.SupportBundle;
import io.ticketing.protocol.Key;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.layout.BorderPane;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * The root of the console's window. It assembles the bars and views, and forwards each batch of state changes and each
 * periodic refresh to them.
 */
public final class ConsoleWindow extends BorderPane {
    private static final PseudoClass PRODUCTION = PseudoClass.getPseudoClass("production");

    /** Just under a second, so that the ticks' jitter does not make the window skip one. */
    private static final long CALM_REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

    private final Texts texts = Texts.forPackageOf(ConsoleWindow.class);
    private final ConsoleServices services;
    private final Views views;
    private final ViewContainer container;
    private final Navigation navigation;
    private final Appearance appearance;
    private final LanguageSwitch languages;
    private final ServerLayouts layouts;
    private final NoticeLog noticeLog;
    private final Notices notices;
    private final OverviewViewModel overview;
    private final FindingNotifier findingNotifier;
    private final CurrentServer server;
    private final KeyActions actions;
    private final NamesViewModel names;
    private final ReleaseFollowUps followUps;
    private final KeysPage keysPage;
    private final OwnRequestsBar ownRequests;
    private final OwnLockAlerts ownAlerts;
    private final BorderPane middle = new BorderPane();
    private final WindowDialogs dialogs;
    private final TopBar topBar;
    private final Footer footer;
    private final TourPane tour;
    private final CommandPalette palette;
    private final OverviewNote note = new OverviewNote();
    private final Optional<LinkArrival> arrival;
    private ConsoleState state = ConsoleState.EMPTY;
    private long refreshedNanos;
    /** The view that this window has opened in place of one that it lacks, or an empty string. */
    private String standIn = "";

    /** Creates the window's content, which shows no server until {@link #accept} is first called. */
    public ConsoleWindow(ConsoleServices given) {
        Theming.applyBase(given.settings().current().theme());
        this.services = given.boundTo(() -> state.target());
        this.views = new Views(services.clocks().shown());
        this.container = new ViewContainer(views);
        this.navigation = Navigation.create(views, services);
        views.beforeOpening(navigation::closeOpened);
        this.refreshedNanos = services.clocks().paceNanos() - CALM_REFRESH_NANOS;
        this.appearance = new Appearance(services.settings());
        this.languages = new LanguageSwitch(services.settings(), this);
        this.layouts = new ServerLayouts(services.settings());
        this.noticeLog = new NoticeLog(services.clocks().pace(), InstantSource.system());
        this.notices =
                new Notices(services.clocks().pace(), services.names(), noticeLog, services.drill()::exitReasons);
        this.overview = new OverviewViewModel(
                services.source(),
                services.alarms(),
                services.isReplay() ? () -> InjectedFaults.NONE : services.drill()::injectedFaults,
                services::now,
                services.names());
        this.findingNotifier = new FindingNotifier(
                overview, this::isQuiet, notices::isInFront, this::tellOfFinding, () -> open(Views.OVERVIEW));
        this.topBar = new TopBar(services, views, findingNotifier.badge(), navigation::place);
        this.arrival = services.recordings()
                .history()
                .filter(_ -> !services.isReplay())
                .map(history -> new LinkArrival(navigation, overview, history, notices));
        this.server = new CurrentServer(layouts, topBar, views, notices);
        this.actions = new KeyActions(
                navigation.keys(),
                () -> state,
                services.intents(),
                this::openForm,
                navigation.ownRequests(),
                this::window,
                services.names(),
                services.source(),
                KeyActions.Shown.by(services.recordings()));
        this.keysPage = new KeysPage(services, navigation, actions, layouts);
        this.ownRequests = new OwnRequestsBar(navigation.ownRequests(), navigation::showStory);
        this.ownAlerts = new OwnLockAlerts(navigation.ownRequests(), notices::showOnDesktopIfAway);
        this.dialogs = dialogs();
        this.followUps = new ReleaseFollowUps(navigation.keys(), services.names(), notices);
        // The file of service names gets its own thread, because a shared directory may hang and must not block the
        // worker.
        this.names = new NamesViewModel(
                services.settings(),
                services.names(),
                Executors.newSingleThreadExecutor(
                        Thread.ofVirtual().name("console-names").factory()),
                services.fx(),
                problem -> notices.warn(Texts.localized(problem)));
        services.names().onDeclared(declared -> services.source().query(query -> query.withDeclared(declared)));
        LiveTable.installNames(this, services.names());
        Links.follow(this, navigation::navigateTo);
        views.setViews(new ViewFactory(services, navigation, keysPage, dialogs)
                .createViews(overview, names, note, this::beginTour, notices));
        this.tour = new TourPane(services.isReplay() ? List.of() : tourStops().all());
        this.footer = new Footer(tour, noticeLog, navigation.free(), dialogs::openExport);
        PaletteCommands commands = new PaletteCommands(views, actions, this::windowCommands);
        this.palette = new CommandPalette(this, commands::offer, new PalettePlaces(navigation, overview)::offer);
        layOut();
        views.open(firstView());
        if (!services.isReplay()) {
            server.follow(services.servers());
            services.recordings()
                    .history()
                    .ifPresent(history -> history.setPresent(services.source(), services.names(), services::now));
        }
        installShortcuts();
        TruncatedTextTooltip.install(this);
    }

    private String firstView() {
        return switch (services.recordings()) {
            case WindowMode.LiveMode _ -> Views.START;
            case WindowMode.ReplayMode past -> past.model().recorded().hasOnlyEvents() ? Views.EVENTS : Views.KEYS;
        };
    }

    private boolean isQuiet() {
        return services.isReplay() || services.settings().current().alarms().quiet();
    }

    private void tellOfFinding(Severity severity, String text) {
        if (views.isOpen(Views.OVERVIEW) && notices.isInFront()) {
            notices.list(severity, text);
        } else {
            notices.showInWindowOrOnDesktop(severity, text);
        }
    }

    private WindowDialogs dialogs() {
        SupportBundleAction support =
                new SupportBundleAction(SupportBundle.ofThisProgram(), services.worker(), services.fx(), notices);
        return new WindowDialogs(
                this::window,
                services.settings(),
                appearance,
                languages,
                views,
                services.source()::newest,
                services.clocks().shown(),
                support,
                new ThresholdsForm(services.alarms(), services.settings()),
                services.fx());
    }

    private void openForm(RequestKind kind, Optional<Node> pressed) {
        // A key press can leave the view before its release fires the button.
        Optional<Node> button = pressed.filter(node -> node.getScene() != null);
        Node owner = button.orElse(container);
        Bounds place = owner.localToScreen(owner.getLayoutBounds());
        Point2D corner = new Point2D(place.getMaxX(), button.isPresent() ? place.getMaxY() : place.getMinY());
        navigation.requestForm().open(kind, owner, corner, actions::releaseTyped);
    }

    private void beginTour() {
        tour.begin();
    }

    private TourStops tourStops() {
        return new TourStops(navigation, keysPage, topBar.bar(), () -> state, services.intents());
    }

    private List<PaletteCommand> windowCommands(String typed) {
        List<PaletteCommand> commands = new ArrayList<>(
                new WindowCommands(dialogs, services.intents(), this::beginTour, services.isReplay()).all());
        commands.addFirst(keysPage.pin().command());
        commands.addAll(new ButtonCommands(this, views).all());
        if (services.recordings() instanceof WindowMode.LiveMode mode) {
            commands.addAll(
                    new SavedServerCommands(services.servers(), mode.start().openInNewWindow()).offer(typed));
        }
        return commands;
    }

    private void layOut() {
        getStyleClass().add("console-window");
        if (services.isReplay()) {
            getStyleClass().add("past");
        }
        setTop(topBar);
        setLeft(new NavigationBar(views, dialogs, palette::open));
        container.setLoading(services.isReplay());
        // The bar stands beside the navigation, whose buttons would otherwise move whenever the bar grows.
        middle.setCenter(container);
        middle.setBottom(ownRequests);
        setCenter(middle);
        setBottom(footer);
        getChildren().add(tour.frame());
    }

    /** Installs the shortcuts on the scene, which receives key events even while no node has the focus. */
    private void installShortcuts() {
        ShortcutHandler handler = new ShortcutHandler(navigation, keysPage, dialogs, palette, topBar.replay());
        sceneProperty().addListener((_, _, scene) -> {
            if (scene != null) {
                handler.listenTo(scene);
                appearance.attachTo(scene);
            }
        });
    }

    private @Nullable Window window() {
        Scene scene = getScene();
        return scene == null ? null : scene.getWindow();
    }

    /** Shows the state changes that have arrived since the previous call. */
    public void accept(Frame frame) {
        if (state.target().isPresent()
                && frame.state()
                        .target()
                        .filter(state.target().get()::isSameServerAs)
                        .isEmpty()) {
            navigation.leaveServer();
            services.names().own().clear();
        }
        state = frame.state();
        boolean isChosenNow = server.moveTo(state.target());
        names.moveTo(state.target());
        names.follow(state.journal());
        if (!services.isReplay()) {
            services.names().useBuiltIn(state.sandbox() ? DemoService.names() : NameTable.EMPTY);
        }
        container.setLoading(services.isReplay() && state.link() instanceof Link.None);
        services.names().follow(state.journal());
        views.accept(frame);
        services.names().own().update(state, frame.reportedKeys(), frame.events());
        topBar.accept(state);
        pseudoClassStateChanged(PRODUCTION, state.safeguards().production());
        if (!services.isReplay()) {
            notices.accept(frame);
            followUps.accept(frame);
        }
        actions.refresh();
        if (isChosenNow) {
            server.openOverviewIfWaiting();
            arrival.ifPresent(links -> links.serverChosen(state.target().orElseThrow()));
        }
        if (!services.isReplay()) {
            services.recordings().history().ifPresent(history -> history.accept(state));
            arrival.ifPresent(links -> links.tick(state));
        }
    }

    /** Starts the ticker, and lets it refresh this window. Call it once the window is the root of a scene. */
    public void refreshWith(Ticker ticker) {
        ticker.follow(getScene());
        ticker.onHiddenTick(this::announce);
        ticker.onTick(this::tick);
        ticker.start();
    }

    /** Reports new findings, lost connections and the operator's locks. This work goes on while the window is minimised. */
    private void announce(long nowNanos) {
        names.tick(services.clocks().paceNanos());
        notices.tick(nowNanos);
        followUps.tick();
        findingNotifier.tick(nowNanos);
        navigation.free().announce(notices::showAlsoOnDesktop, services.now().nowWallMillis());
        arrival.ifPresent(links -> links.tick(state));
        ownAlerts.tick();
        ownRequests.tick();
    }

    /** Updates everything that depends on the time. */
    public void tick(long nowNanos) {
        if (!isRefreshDue()) {
            return;
        }
        List<Runnable> parts = List.of(
                () -> footer.tick(
                        state, overview.situation().diagnosis().scope().loading(), nowNanos),
                () -> announce(nowNanos),
                () -> views.tick(nowNanos),
                actions::refresh,
                navigation.free()::refresh,
                navigation.requestForm()::tick,
                () -> topBar.tick(state, overview.situation(), nowNanos),
                tour::tick);
        Bugs.callAll(parts, Runnable::run);
    }

    /**
     * Each refresh of a busy table costs a layout and a repaint, and one a second is enough for somebody who only watches.
     * The bars wait for the table, so that they never show a later second than it does.
     */
    private boolean isRefreshDue() {
        long now = services.clocks().paceNanos();
        boolean isDue = !views.isOpen(Views.KEYS) || !Ticker.isCalm(this) || now - refreshedNanos >= CALM_REFRESH_NANOS;
        refreshedNanos = isDue ? now : refreshedNanos;
        return isDue;
    }

    /** Returns what shows notices in the status bar. Repeated notices are suppressed. */
    public Notifier notifier() {
        return notices;
    }

    /** Shows a notice about an unexpected error, with a button that copies the details. The console keeps running. */
    public void showError(String line, String details) {
        notices.showError(texts.text("notice.error", line), details);
    }

    NoticeLog noticeLog() {
        return noticeLog;
    }

    /** Switches the language, and keeps selections, typed text and filters. Call it on the JavaFX thread. */
    public void switchLanguage(Language language) {
        languages.switchTo(language);
    }

    /** Translates the whole window into the current language. */
    void retranslate() {
        Retranslation.translateTree(this);
        views.retranslate();
        accept(Frame.unchanged(state));
    }

    /** Applies the theme and size that were chosen in another window. */
    void applyAppearance() {
        appearance.applySettings();
    }

    /** Restores the window's saved position and size. Call it before the stage is shown. */
    public void restoreBounds(Stage stage) {
        WindowBounds.keep(stage, layouts);
    }

    /** Sets the stage, once it is shown. A finding becomes a desktop notification while that stage has no focus. Call it once that window is shown. */
    public void shownIn(Window window) {
        notices.owner(window);
    }

    /** Enables desktop notifications. */
    public void enableDesktopNotices(DesktopNotifier desktop) {
        notices.useDesktop(desktop);
    }

    /** Saves the current layout. Call it while the window is still on the screen. */
    public void saveLayout() {
        layouts.saveCurrent();
    }

    /** Closes an open force-release dialog, so that the window can close. */
    public void closeDialogs() {
        actions.closeDialog();
    }

    /** Opens the view with the given id, as defined in {@link ViewFactory} or {@link ViewParts}. */
    public void open(String featureId) {
        views.open(featureId);
    }

    /** Opens the details of a key. */
    public void show(Key key) {
        navigation.navigateTo(new Subject.OfKey(key));
    }

    /** Shows the view, the tab, the range, the filters and the selection of another window of the same server. */
    public void copyPlaceOf(ConsoleWindow other) {
        services.names().useBuiltIn(other.services.names().builtIn());
        overview.rangeProperty().set(other.overview.rangeProperty().get());
        overview.filterProperty().set(other.overview.filterProperty().get());
        keysPage.events().copySearchOf(other.keysPage.events());
        if (services.isReplay() || !other.standIn.equals(other.views.openPartId())) {
            navigation.copy(other.navigation);
            standIn = views.openPartId().equals(other.views.openPartId()) || !services.isReplay()
                    ? ""
                    : views.openPartId();
        }
    }

    /** Goes to the place that a link names, as soon as the link's server is this window's. */
    public void follow(Target linked, LinkedPlace place) {
        arrival.ifPresent(links -> {
            links.expect(linked, place);
            links.tick(state);
        });
    }

    /** Opens the Overview of a saved incident, with the names and the notes of its sender. */
    public void show(SavedIncident incident) {
        services.names().useBuiltIn(incident.names());
        incident.notes().ifPresent(note::showSaved);
        open(Views.OVERVIEW);
    }

    /** Sets whether the server is the demo's, which the Overview then introduces. */
    public void setDemo(boolean isDemo) {
        note.followDemo(isDemo);
    }

    /** Shows the other window's bar of the operator's own requests, so that it stays in sight while this one shows the past. */
    public void showOwnRequestsOf(ConsoleWindow live) {
        ConsoleWindow lender = live.ownRequests.getScene() != null
                        && live.ownRequests.getScene().getRoot() instanceof ConsoleWindow other
                ? other
                : live;
        lender.middle.setBottom(null);
        middle.setBottom(live.ownRequests);
        footer.awaited().follow(live.navigation.free());
    }

    /** Returns the warning about the operator's lock that ends soon or is lost, or else an empty string. */
    public ObservableValue<String> ownLockWarning() {
        return ownAlerts.urgent();
    }

    /** Applies the theme and the language that were chosen while this window was hidden, and takes its bar back. */
    public void shownAgain() {
        showOwnRequestsOf(this);
        applyAppearance();
        retranslate();
    }

    public KeysViewModel keys() {
        return navigation.keys();
    }

    /** Returns the source of the statistics and findings that the views show. */
    public InsightSource insights() {
        return services.source();
    }
}
