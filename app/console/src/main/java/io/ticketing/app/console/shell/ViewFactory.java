package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.Theming;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.pages.connect.ConnectView;
import io.ticketing.app.console.pages.connect.ProfileFiles;
import io.ticketing.app.console.pages.names.NamesView;
import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.console.pages.recordings.ComparisonView;
import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.pages.recordings.RecordingsView;
import io.ticketing.app.console.pages.start.ServerActions;
import io.ticketing.app.console.pages.start.StartView;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.actions.ActionsView;
import io.ticketing.app.console.views.actions.ActionsViewModel;
import io.ticketing.app.console.views.cluster.ClusterView;
import io.ticketing.app.console.views.cluster.drills.DrillViewModel;
import io.ticketing.app.console.views.cluster.drills.TestServices;
import io.ticketing.app.console.views.cluster.drills.TestViewModel;
import io.ticketing.app.console.views.contention.ContentionView;
import io.ticketing.app.console.views.contention.accounts.AccountsViewModel;
import io.ticketing.app.console.views.contention.accounts.ClientActions;
import io.ticketing.app.console.views.contention.accounts.ClientsTab;
import io.ticketing.app.console.views.contention.accounts.PatternsTab;
import io.ticketing.app.console.views.contention.accounts.PeriodTab;
import io.ticketing.app.console.views.contention.accounts.PeriodsViewModel;
import io.ticketing.app.console.views.contention.blockers.BlockerActions;
import io.ticketing.app.console.views.contention.blockers.BlockersTab;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.events.EventSearchView;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.keys.acquire.RequestKind;
import io.ticketing.app.console.views.learn.LearnView;
import io.ticketing.app.console.views.learn.LiveServer;
import io.ticketing.app.console.views.overview.IncidentChoice;
import io.ticketing.app.console.views.overview.JournalChartsMaker;
import io.ticketing.app.console.views.overview.OverviewNote;
import io.ticketing.app.console.views.overview.OverviewView;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.console.views.overview.alarms.AlarmsView;
import io.ticketing.app.console.views.overview.alarms.AlarmsViewModel;
import io.ticketing.app.console.views.overview.answers.NotesViewModel;
import io.ticketing.app.console.views.overview.incident.IncidentFiles;
import io.ticketing.app.console.views.overview.incident.SaveIncidentPane;
import io.ticketing.app.drills.byhand.TestFiles;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NamedFields;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.Node;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignK;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignV;

/** Creates the window's views, each with the tables and charts that it can export. */
final class ViewFactory {
    private final Texts texts = Texts.forPackageOf(ViewFactory.class);
    private final ConsoleServices services;
    private final Navigation navigation;
    private final KeysPage keysPage;
    private final EventsViewModel events;
    private final WindowDialogs dialogs;
    private final List<ViewEntry> made = new ArrayList<>();

    ViewFactory(ConsoleServices services, Navigation navigation, KeysPage keysPage, WindowDialogs dialogs) {
        this.services = services;
        this.navigation = navigation;
        this.keysPage = keysPage;
        this.events = keysPage.events();
        this.dialogs = dialogs;
    }

    /**
     * Creates the views in the order of the navigation bar, omitting those that this kind of window has no use for.
     * Call it once.
     */
    List<ViewEntry> createViews(
            OverviewViewModel overview,
            NamesViewModel names,
            OverviewNote note,
            Runnable beginTour,
            Notifier notifier) {
        if (services.recordings() instanceof WindowMode.ReplayMode past
                && past.model().recorded().hasOnlyEvents()) {
            addEvents();
            return made;
        }
        Runnable connect = navigation.views()::openConnect;

        add(Views.OVERVIEW, MaterialDesignV.VIEW_DASHBOARD_OUTLINE, overview(overview, names, note, notifier));
        add("keys", MaterialDesignK.KEY_VARIANT, keysPage.view(), keysPage, services::seen);
        ContentionView contention = contention(connect);
        add("contention", MaterialDesignL.LOCK_CLOCK, contention, contention, services::analysed);

        add("timeline", MaterialDesignC.CHART_TIMELINE, navigation.timeline());
        addEvents();
        Optional<DrillViewModel> drills = Optional.of(services.drill()).filter(_ -> !services.isReplay());
        TestViewModel test = new TestViewModel(drills, testServices(), services::now);
        add(
                "cluster",
                MaterialDesignS.SERVER_NETWORK,
                new ClusterView(
                        navigation.nodes(),
                        drills,
                        test,
                        services::now,
                        services.intents(),
                        services.stopLocalCluster(),
                        connect));

        if (services.recordings() instanceof WindowMode.LiveMode mode) {
            add("actions", MaterialDesignS.SWAP_HORIZONTAL, actions(mode, test));
        }

        add("learn", MaterialDesignS.SCHOOL_OUTLINE, learn());
        switch (services.recordings()) {
            case WindowMode.LiveMode mode -> addLiveOnlyViews(mode, names, beginTour);
            case WindowMode.ReplayMode past ->
                add("compare", MaterialDesignC.COMPARE_HORIZONTAL, new ComparisonView(past.model()));
        }
        return made;
    }

    private void addLiveOnlyViews(WindowMode.LiveMode mode, NamesViewModel names, Runnable beginTour) {
        add("recordings", MaterialDesignR.RECORD_REC, new RecordingsView(mode.model()));
        ConnectView connect = new ConnectView(
                services.servers(), services.intents(), () -> ServerMenu.showSavedServers(navigation.views()));

        add("connect", MaterialDesignL.LAN_CONNECT, connect);
        add("names", MaterialDesignA.ACCOUNT, new NamesView(names));
        Runnable demo = () -> services.switchServer(new Intent.StartSandbox(true));
        add(
                "start",
                MaterialDesignH.HOME,
                new StartView(
                        services.settings().current(),
                        new ServerActions(
                                services.servers(),
                                connect,
                                navigation.views()::openConnect,
                                new ProfileFiles(services.servers(), services.worker(), services.fx())),
                        mode.start(),
                        demo,
                        beginTour));
    }

    private LearnView learn() {
        LiveServer server = new LiveServer(
                key -> navigation.keys().liveKeys().state(key),
                navigation.queues().forView(),
                services.intents(),
                keysPage.actions()::whyNoRequest,
                services.owners(),
                services.names(),
                services.seenClocks().shown());
        return new LearnView(
                server,
                services.worker(),
                services.fx(),
                services.clocks().pace(),
                dialogs.appearance()::isMotionReduced);
    }

    private TestServices testServices() {
        return new TestServices(
                services.intents(),
                services.owners(),
                new TestFiles(services.documents(), services::saveLastHour),
                task -> Thread.ofPlatform().daemon().name("console-test").start(task),
                services.fx());
    }

    private ActionsView actions(WindowMode.LiveMode mode, TestViewModel test) {
        ActionsView view = new ActionsView(
                new ActionsViewModel(
                        services.audit(),
                        mode.auditIds(),
                        services.names(),
                        services::now,
                        services.worker(),
                        services.fx()),
                test::clusterSteps,
                services.intents(),
                keysPage.actions().formButton(RequestKind.ACQUIRE, "actions-acquire"),
                keysPage.actions().formButton(RequestKind.RELEASE, "actions-release"));
        navigation
                .wantedStory()
                .subscribe(request -> Optional.ofNullable(request).ifPresent(view::select));
        return view;
    }

    private OverviewView overview(OverviewViewModel model, NamesViewModel names, OverviewNote note, Notifier notifier) {
        IncidentChoice choice = new IncidentChoice(model::situation, model.rangeProperty());
        Supplier<Optional<ConsoleState>> live =
                () -> services.recordings().history().map(HistoryViewModel::live);
        return new OverviewView(
                model,
                new AlarmsView(
                        new AlarmsViewModel(services.alarms()),
                        dialogs.thresholds(),
                        services.clocks().shown(),
                        navigation::navigateTo,
                        services.names()),
                note,
                new SaveIncidentPane(
                        model,
                        choice,
                        live,
                        new IncidentFiles(
                                services.documents().resolve("ticketing-incidents"),
                                services.audit(),
                                services.names()::table,
                                services::savePeriod),
                        notifier),
                new FindingRoutes(navigation, keysPage, model, notifier, services.isReplay())
                        .destinations(
                                dialogs::openThresholds,
                                names,
                                new NotesViewModel(services.intents(), services.fx(), notifier),
                                choice),
                new JournalChartsMaker(live, services.worker(), services.fx()),
                () -> services.recordings() instanceof WindowMode.ReplayMode file
                                && file.history().isEmpty()
                        ? file.model().recorded().journalReach()
                        : JournalReach.of(live.get().orElse(model.situation().state())),
                (scene, percent) ->
                        Theming.apply(scene, services.settings().current().theme(), percent),
                navigation.queues().forView(),
                services.clocks().pace());
    }

    private ContentionView contention(Runnable connect) {
        ContentionRoutes routes =
                new ContentionRoutes(navigation::showKeysOf, navigation::showTimeline, connect, navigation.free());
        BlockerActions actions = new BlockerActions(
                (key, atNanos) -> navigation.showAt(Optional.of(key), atNanos),
                services.isReplay() ? Optional.empty() : Optional.of(keysPage.actions()::forceReleaseOf),
                services.isReplay() ? Optional.empty() : Optional.of(keysPage.actions()::forceReleaseClientOf),
                services.intents()::accept);
        AccountsViewModel accounts = navigation.accounts();
        CurrentFindings findings = navigation.findings();
        WindowClocks clocks = new WindowClocks(
                () -> services.analysed().nowNanos(), services.clocks().pace());
        PeriodsViewModel periods = new PeriodsViewModel(accounts, services.worker(), services.fx());
        List<PeriodTab> ofPeriods = Stream.of(true, false)
                .filter(_ -> !services.isReplay())
                .map(isByPattern -> new PeriodTab(isByPattern, periods, findings, services.names(), clocks, routes))
                .toList();
        return new ContentionView(
                accounts,
                services.source(),
                new BlockersTab(services.source(), findings, services.names(), clocks, services::now, routes, actions),
                new PatternsTab(accounts, findings, clocks, routes),
                new ClientsTab(
                        accounts,
                        findings,
                        clocks,
                        routes,
                        new ClientActions(
                                keysPage.actions()::forceReleaseHost,
                                keysPage.actions().obstacle())),
                ofPeriods);
    }

    /** The time of this view stands still while no keys arrive. */
    private void addEvents() {
        EventSearchView view =
                new EventSearchView(events, services.recordings().history().isPresent());
        add(Views.EVENTS, MaterialDesignF.FORMAT_LIST_BULLETED, view, view, services::seen);
    }

    private <V extends Node & View> void add(String id, Ikon icon, V view) {
        add(id, icon, view, view, services::now);
    }

    private void add(String id, Ikon icon, Node node, View view, Supplier<ClockMapping> clock) {
        String title = texts.text("feature." + id);
        made.add(new ViewEntry(
                id,
                title,
                icon,
                node,
                view::accept,
                _ -> view.tick(clock.get().nowNanos()),
                () -> NamedFields.addTo(view.exports(clock), services.names())));
    }
}
