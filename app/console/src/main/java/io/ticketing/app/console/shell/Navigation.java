package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.status.FreeNotifier;
import io.ticketing.app.console.views.cluster.nodes.NodesViewModel;
import io.ticketing.app.console.views.contention.accounts.AccountsViewModel;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.acquire.RequestPopOver;
import io.ticketing.app.console.views.keys.own.OwnRequests;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.console.views.timeline.TimelineView;
import io.ticketing.app.console.views.timeline.TimelineViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.alarms.AlarmSubject;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.jspecify.annotations.Nullable;

/** Navigates from an item in one view to the view that shows more about it. Use it only on the JavaFX thread. */
record Navigation(
        Views views,
        CurrentFindings findings,
        KeysViewModel keys,
        NodesViewModel nodes,
        TimelineView timeline,
        AccountsViewModel accounts,
        RequestPopOver requestForm,
        OwnRequests ownRequests,
        ObjectProperty<@Nullable RequestEntry> wantedStory,
        WatchedQueues queues,
        FreeNotifier free,
        ConsoleServices services) {
    /** Creates the navigation, together with the models and views that it navigates to. */
    static Navigation create(Views views, ConsoleServices services) {
        CurrentFindings findings =
                new CurrentFindings(services.source(), services.alarms(), services.names(), services::now);
        KeysViewModel keys =
                new KeysViewModel(services.seenClocks(), services.names(), services.worker(), services.fx());
        TimelineView timeline = new TimelineView(
                new TimelineViewModel(services.source(), services::now),
                services.names(),
                services.clocks().pace(),
                views::openConnect,
                () -> views.open(Views.KEYS));
        return new Navigation(
                views,
                findings,
                keys,
                new NodesViewModel(
                        node -> services.intents().accept(new Intent.ShowReplica(node)), services.isReplay()),
                timeline,
                new AccountsViewModel(services.source(), findings::diagnosis, services.names()),
                new RequestPopOver(
                        keys,
                        services.names(),
                        services.source(),
                        services.clocks().shown(),
                        services.intents(),
                        services.owners()),
                new OwnRequests(keys, services.names(), services::now, services.intents(), services.owners()),
                new SimpleObjectProperty<>(),
                new WatchedQueues(services.intents()),
                new FreeNotifier(
                        services.recordings() instanceof WindowMode.LiveMode live
                                ? Optional.of(live.watches())
                                : Optional.empty(),
                        services.names(),
                        keys::state),
                services);
    }

    /** Opens the details of a key, a pattern or a client. */
    void navigateTo(Subject subject) {
        goTo(Place.of(subject, accounts.rangeProperty().get().live()));
    }

    Place place() {
        String view = views.openPartId();
        Optional<? extends Subject> subject = switch (view) {
            case Views.KEYS ->
                Optional.ofNullable(keys.selectedKeyProperty().get()).map(Subject.OfKey::new);
            case Views.PATTERNS -> accounts.chosenPattern();
            case Views.CLIENTS -> accounts.chosenClient();
            case Views.TIMELINE -> timeline.subject();
            default -> Optional.empty();
        };
        return new Place(
                view,
                subject.map(Subject.class::cast),
                keys.openedProperty().get() || accounts.isClientOpened().getValue(),
                accounts.rangeProperty().get());
    }

    void goTo(Place place) {
        accounts.rangeProperty().set(services.isReplay() ? place.range().live() : place.range());
        views.open(place.view());
        place.subject().ifPresent(subject -> {
            switch (subject) {
                case Subject _ when place.view().equals(Views.TIMELINE) -> timeline.show(subject);
                case Subject.OfKey(Key key) when place.isOpened() && views.isOpen(Views.KEYS) -> keys.open(key);
                case Subject.OfKey(Key key) -> keys.reveal(key);
                case Subject.OfPattern pattern -> accounts.reveal(pattern);
                case Subject.OfClient client when place.isOpened() -> accounts.open(client);
                case Subject.OfClient client -> accounts.reveal(client);
                case Subject.OfOwner _, Subject.OfConnection _ -> {}
            }
        });
        views.refresh();
    }

    boolean hasViewOf(Place place) {
        return views.named(place.view()).isPresent();
    }

    /** Puts the tables back in the place of an opened key or client. */
    void closeOpened() {
        keys.closeOpened();
        accounts.closeOpened();
    }

    /** Shows what another window of the same server shows, at this window's time. */
    void copy(Navigation other) {
        keys.copyFilterOf(other.keys);
        keys.selectedKeyProperty().set(other.keys.selectedKeyProperty().get());
        other.timeline.subject().ifPresent(timeline::show);
        timeline.copyRangeOf(other.timeline);
        accounts.filterProperty().set(other.accounts.filterProperty().get());
        goTo(other.place());
    }

    /**
     * Makes the whole window show the given earlier time, which is on the window's monotonic clock, and opens the key
     * if there is one.
     */
    void showAt(Optional<Key> key, long atNanos) {
        if (services.recordings() instanceof WindowMode.ReplayMode mode
                && (mode.model().has(atNanos) || !isInHistory(atNanos))) {
            mode.model().moveTo(atNanos);
            key.map(Subject.OfKey::new).ifPresent(this::navigateTo);
        } else {
            services.recordings().history().ifPresent(history -> history.goTo(instantAt(atNanos), key));
        }
    }

    /** Is like {@link #showAt}, but runs {@code lacking} in place of showing another time or an error. */
    void showExactlyAt(Optional<Key> key, long atNanos, Runnable lacking) {
        if (isInReplay(atNanos)) {
            showAt(key, atNanos);
        } else {
            services.recordings()
                    .history()
                    .ifPresentOrElse(history -> history.goExactlyTo(instantAt(atNanos), key, lacking), lacking);
        }
    }

    /** Returns whether {@link #showAt} can show this very time. */
    boolean hasMoment(long atNanos) {
        return isInReplay(atNanos) || isInHistory(atNanos);
    }

    private boolean isInReplay(long atNanos) {
        return services.recordings() instanceof WindowMode.ReplayMode mode
                && mode.model().has(atNanos);
    }

    private boolean isInHistory(long atNanos) {
        return services.recordings()
                .history()
                .filter(history -> history.has(instantAt(atNanos)))
                .isPresent();
    }

    private Instant instantAt(long nanos) {
        return Instant.ofEpochMilli(services.now().wallMillisAt(nanos));
    }

    void navigateTo(Alarm alarm) {
        switch (alarm.about()) {
            case AlarmSubject.OfKey(Key key) -> navigateTo(new Subject.OfKey(key));
            case AlarmSubject.OfNode(HostPort client) -> showNode(client);
            case AlarmSubject.OfServer _ ->
                views.open(alarm.threshold() instanceof Threshold.LeaderChanges ? "nodes" : "patterns");
        }
    }

    /**
     * Shows a cluster's node in the node table. For a single server, it opens the Connect view, which shows the
     * connection's status.
     */
    void showNode(HostPort client) {
        views.open(nodes.select(client) ? "nodes" : Views.CONNECT);
    }

    /** Opens the Actions view at this request. A window that shows the past returns to the present for that. */
    void showStory(RequestEntry request) {
        services.recordings().history().ifPresent(HistoryViewModel::returnToNow);
        wantedStory.set(null);
        wantedStory.set(request);
        views.open("actions");
    }

    void showIncident(IncidentRecord incident, OverviewViewModel overview) {
        overview.reveal(incident);
        views.open(Views.OVERVIEW);
    }

    void showTimeline(Subject subject) {
        timeline.show(subject);
        views.open(Views.TIMELINE);
    }

    /** Shows the keys of a pattern. A pattern without an id is one key. */
    void showKeysOf(KeyPattern pattern) {
        if (pattern.hasId()) {
            showKeys(KeyFilter.of(pattern.shown()));
        } else {
            navigateTo(new Subject.OfKey(Key.of(pattern.text())));
        }
    }

    void showKeys(KeyFilter filter) {
        keys.selectedKeyProperty().set(null);
        keys.filterForAnotherView(filter);
        views.open(Views.KEYS);
    }

    /** Opens the timeline of the selected key. Does nothing if no key is selected. */
    void showTimelineOfSelectedKey() {
        Key selected = keys.selectedKeyProperty().get();
        if (selected != null) {
            showTimeline(new Subject.OfKey(selected));
        }
    }

    /** Clears all selections and forms, because the same key on another server is a different lock. */
    void leaveServer() {
        keys.leaveServer();
        timeline.clear();
        accounts.clear();
        requestForm.close();
    }
}
