package io.ticketing.app.ui.shell;

import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.threshold.Alarm;
import io.ticketing.app.threshold.AlarmSubject;
import io.ticketing.app.threshold.Threshold;
import io.ticketing.app.ui.keys.KeysViewModel;
import io.ticketing.app.ui.nodes.NodesViewModel;
import io.ticketing.app.ui.patterns.PatternsView;
import io.ticketing.app.ui.patterns.PatternsViewModel;
import io.ticketing.app.ui.requests.RequestsView;
import io.ticketing.app.ui.timeline.TimeLineView;
import io.ticketing.app.ui.timeline.TimeLineViewModel;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.Optional;

/** Navigates from an item in one view to the view that shows more about it. Use it only on the JavaFX thread. */
record Navigation(
        Views views,
        KeysViewModel keys,
        NodesViewModel nodes,
        TimeLineView timeLine,
        PatternsView patterns,
        RequestsView requests,
        ConsoleServices services) {
    /** Creates the navigation, together with the models and views that it navigates to. */
    static Navigation between(Views views, ConsoleServices services) {
        KeysViewModel keys = new KeysViewModel(services.clocks(), services.names(), services.worker(), services.fx());
        return new Navigation(
                views,
                keys,
                new NodesViewModel(node -> services.intents().accept(new Intent.ShowReplica(node)), services.isPast()),
                new TimeLineView(
                        new TimeLineViewModel(services.insights(), services::now),
                        services.names(),
                        services.clocks().pace(),
                        views::openConnect,
                        () -> views.open("blocking")),
                new PatternsView(
                        new PatternsViewModel(services.insights(), services.names()),
                        services.clocks(),
                        pattern -> {
                            keys.showOnly(pattern.shown(), pattern::matches);
                            views.open(Views.KEYS);
                        },
                        views::openConnect),
                new RequestsView(services.intents(), services.names(), services.owners()),
                services);
    }

    void lead(Subject subject) {
        if (subject instanceof Subject.OfKey(Key key)) {
            keys.reveal(key);
            views.open(Views.KEYS);
        } else {
            showTimeLine(subject);
        }
    }

    /** Moves the whole window to the given time of its displayed clock, and selects the key if there is one. */
    void showAt(Optional<Key> key, long atNanos) {
        if (services.recordings() instanceof RecordingsPart.OfPast past) {
            past.model().moveTo(atNanos);
            key.map(Subject.OfKey::new).ifPresent(this::lead);
        } else {
            Instant moment = Instant.now().minusNanos(services.clocks().shownNanos() - atNanos);
            services.recordings().past().ifPresent(past -> past.goTo(moment, key));
        }
    }

    void lead(Alarm alarm) {
        switch (alarm.about()) {
            case AlarmSubject.OfKey(Key key) -> lead(new Subject.OfKey(key));
            case AlarmSubject.OfNode(HostPort client) -> showNode(client);
            case AlarmSubject.OfServer _ ->
                views.open(alarm.threshold() instanceof Threshold.LeaderChanges ? "nodes" : "contention");
        }
    }

    /**
     * Shows a cluster's node in the node table. For a single server, it opens the Connect view, which shows the
     * connection's status.
     */
    void showNode(HostPort client) {
        views.open(nodes.select(client) ? "nodes" : Views.CONNECT);
    }

    void showTimeLine(Subject subject) {
        timeLine.show(subject);
        views.open("timeline");
    }

    /** Opens the Patterns view and selects the given pattern. */
    void showPattern(KeyPattern pattern) {
        views.open("patterns");
        patterns.show(pattern);
    }

    /** Opens the timeline of the selected key. Does nothing if no key is selected. */
    void showTimeLineOfSelectedKey() {
        Key selected = keys.selectedKeyProperty().get();
        if (selected != null) {
            showTimeLine(new Subject.OfKey(selected));
        }
    }

    void prepareAcquire(Optional<Key> key) {
        views.open("requests");
        requests.prepareAcquire(key);
    }

    /** Clears all selections and forms, because the same key on another server is a different lock. */
    void leaveServer() {
        keys.leaveServer();
        timeLine.clear();
        patterns.clear();
        requests.clearForms();
    }
}
