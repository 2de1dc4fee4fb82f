package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.recordings.HistoryViewModel;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.proto.JournalDepth;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Takes a window to the place that a link names. A page's link leads to its incident. With any other, the window stays in the
 * present while the trouble there lasts, because that is when the operator must act, and otherwise goes back to the link's
 * moment. Use it only on the JavaFX thread.
 */
final class LinkArrival {

    /** The server's clock is only estimated, and a finding may be dated a little after the page that it explains. */
    private static final long SLACK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** After this long, a link that has led nowhere would only surprise the user. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The journal arrives at once. Waiting this long for it saves the operator a view that is gone before it can be read. */
    private static final long JOURNAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Texts texts = Texts.forPackageOf(LinkArrival.class);
    private final Navigation navigation;
    private final OverviewViewModel overview;
    private final HistoryViewModel history;
    private final Notifier notifier;
    private Optional<Pending> pending = Optional.empty();

    /** A link that is being followed, and the place that it has led to once its server was chosen. */
    private record Pending(Target server, LinkedPlace link, long sinceNanos, Optional<Place> reached) {

        Pending at(Optional<Place> next) {
            return new Pending(server, link, sinceNanos, next);
        }
    }

    LinkArrival(Navigation navigation, OverviewViewModel overview, HistoryViewModel history, Notifier notifier) {
        this.overview = overview;
        this.navigation = navigation;
        this.history = history;
        this.notifier = notifier;
    }

    /** Follows a link as soon as its server is the window's. */
    void expect(Target server, LinkedPlace link) {
        history.returnToNow();
        pending = Optional.of(
                new Pending(server, link, navigation.services().clocks().paceNanos(), Optional.empty()));
    }

    /** Gives the link up if the user has just chosen another server. The same one may be chosen again, with its token. */
    void serverChosen(Target chosen) {
        pending = pending.filter(due -> due.server().isSameServerAs(chosen)).map(due -> due.at(Optional.empty()));
    }

    void tick(ConsoleState state) {
        pending = pending.filter(due -> navigation.services().clocks().paceNanos() - due.sinceNanos() < PATIENCE_NANOS);
        pending.filter(due ->
                        state.target().filter(due.server()::isSameServerAs).isPresent())
                .ifPresent(due -> follow(due, state));
    }

    private void follow(Pending due, ConsoleState state) {
        IncidentList list = navigation.services().source().newest().list();
        long aheadMillis = state.journal().aheadMillisOf(navigation.services().now());
        Optional<Instant> at = due.link().shiftedBy(-aheadMillis).at();
        Optional<IncidentRecord> paged = at.filter(_ -> due.link().isPage())
                .flatMap(moment -> list.pagedAt(due.link().key(), nanosAt(moment)))
                .map(IncidentList.Row::incident);
        boolean awaitsJournal = due.link().isPage() && !(state.link().isLive() && list.isCompleteFor(state));
        boolean hasClock = state.journal().isReadFrom(state.nodes(), JournalDepth.JOURNAL_DEPTH_RECENT);
        if (paged.isPresent()) {
            pending = Optional.empty();
            if (hasStayed(due)) {
                navigation.showIncident(paged.get(), overview);
            }
        } else if (due.reached().isEmpty()) {
            if (!awaitsJournal || navigation.services().clocks().paceNanos() - due.sinceNanos() >= JOURNAL_NANOS) {
                goTo(Place.of(due.link()));
                pending = Optional.of(due.at(Optional.of(navigation.place())));
            }
        } else if (hasClock && (!awaitsJournal || !state.link().isLive())) {
            at.filter(_ -> due.link().isPast() || !showsPeriod(Place.of(due.link())))
                    .ifPresentOrElse(moment -> chooseTime(due, moment), () -> pending = Optional.empty());
        }
    }

    /** Only the present has the sums of a day or more. */
    private static boolean showsPeriod(Place place) {
        return place.range().period().isPresent()
                && List.of(Views.PATTERNS, Views.CLIENTS).contains(place.view());
    }

    private void goTo(Place place) {
        navigation.goTo(place);
        if (!navigation.hasViewOf(place)) {
            notifier.inform(texts.text("link.view", place.view()));
        }
    }

    /** An operator who has moved on in the meantime must not be torn away. */
    private boolean hasStayed(Pending due) {
        Place place = navigation.place();
        return due.reached().stream()
                .allMatch(reached -> reached.view().equals(place.view())
                        && (reached.subject().isEmpty() || reached.subject().equals(place.subject())));
    }

    private long nanosAt(Instant moment) {
        ClockMapping now = navigation.services().now();
        return Math.min(now.nowNanos(), now.nanosAt(moment.toEpochMilli()));
    }

    private void chooseTime(Pending due, Instant moment) {
        InsightSnapshot present = navigation.services().source().newest();
        ClockMapping now = navigation.services().now();
        long atNanos = nanosAt(moment);
        DiagnosisScope scope = present.diagnosis().examined();
        boolean isLive = scope.isLive();
        boolean lasts = hasNoLeader(present.diagnosis())
                || (isLive && lasts(Place.of(due.link()).subject(), atNanos, present));
        if (lasts && !due.link().isPast()) {
            pending = Optional.empty();
            history.offerReturnTo(moment);
            notifier.inform(texts.text("link.lasts", Formats.moment(moment.toEpochMilli(), now.nowWallMillis())));
        } else if (isLive && (due.link().isPast() || !scope.isLoadingHistory())) {
            pending = Optional.empty();
            history.offerReturnTo(moment);
            if (hasStayed(due)) {
                history.goTo(moment, Optional.empty());
            }
        }
    }

    /** That is the trouble of every key, and no keys arrive meanwhile. */
    private static boolean hasNoLeader(Diagnosis diagnosis) {
        return diagnosis.active().stream()
                .anyMatch(
                        finding -> finding.kind() == FindingKind.NO_LEADER && finding.severity() == Severity.CRITICAL);
    }

    /** Returns whether the subject is in trouble now. Without one, the worst trouble of the link's moment decides. */
    static boolean lasts(Optional<Subject> subject, long atNanos, InsightSnapshot present) {
        Diagnosis diagnosis = present.diagnosis();
        Predicate<Finding> goesOn = Finding::goesOn;
        Predicate<Finding> isWarning = finding -> finding.severity().isAtLeast(Severity.WARNING);
        Predicate<Finding> wasThere = finding -> finding.firstNanos() <= atNanos + SLACK_NANOS
                && finding.untilNanos().orElse(atNanos) >= atNanos - SLACK_NANOS;
        List<Finding> then =
                diagnosis.activeAndEnded().filter(isWarning.and(wasThere)).toList();
        if (subject.isEmpty()) {
            return then.stream().min(Finding.BY_HARM).filter(goesOn).isPresent();
        }
        // A later restart has ended the link's trouble, although it is a finding about the same key.
        return diagnosis
                        .about(subject.get())
                        .filter(goesOn.and(
                                wasThere.or(isWarning.and(finding -> finding.kind() != FindingKind.RESTART))))
                        .isPresent()
                || (hasHarm(subject.get(), present)
                        && then.stream().noneMatch(finding -> finding.isAbout(subject.get())));
    }

    /** Harm is measured over a period, and outlasts its cause by about a minute. It decides only if no finding does. */
    private static boolean hasHarm(Subject subject, InsightSnapshot present) {
        return present.list().open().stream()
                .map(IncidentList.Row::incident)
                .anyMatch(incident -> incident.goesOn()
                        && incident.key()
                                .map(Subject.OfKey::new)
                                .filter(subject::equals)
                                .isPresent());
    }
}
