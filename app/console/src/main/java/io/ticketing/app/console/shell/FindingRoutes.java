package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.console.views.keys.KeyFilter;
import io.ticketing.app.console.views.overview.FindingAnswers;
import io.ticketing.app.console.views.overview.IncidentChoice;
import io.ticketing.app.console.views.overview.OverviewRoutes;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.console.views.overview.answers.NotesViewModel;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;

/** Navigates from a finding to the view or dialog for its recommended action. Use it only on the JavaFX thread. */
record FindingRoutes(
        Navigation navigation, KeysPage keys, OverviewViewModel model, Notifier notifier, boolean isReplay) {

    /** The filter tries each of these keys on each key of the server, so only the most important ones go into it. */
    private static final int MAX_KEYS_IN_FILTER = 50;

    OverviewRoutes destinations(
            Runnable thresholds, NamesViewModel names, NotesViewModel notes, IncidentChoice choice) {
        return new OverviewRoutes(
                this::showKeys,
                this::take,
                this::isPossible,
                navigation::showNode,
                navigation::showAt,
                navigation::hasMoment,
                navigation::showExactlyAt,
                thresholds,
                choice,
                isReplay
                        ? Optional.empty()
                        : Optional.of(new FindingAnswers(
                                model, names, () -> navigation.views().open("names"), notes)));
    }

    private void showKeys(Finding finding) {
        List<String> hosts =
                finding.clients().stream().map(ClientSnapshot::host).distinct().toList();
        if (finding.pattern().isPresent()) {
            navigation.showKeysOf(finding.pattern().get());
            selectWorstKey(finding);
        } else if (finding.keys().size() == 1) {
            navigation.navigateTo(new Subject.OfKey(finding.keys().getFirst()));
        } else if (finding.keys().size() > MAX_KEYS_IN_FILTER
                && finding.kind().blamesItsClients()
                && hosts.size() == 1) {
            navigation.navigateTo(new Subject.OfAddress(hosts.getFirst()));
        } else {
            navigation.showKeys(KeyFilter.ofKeys(finding.keys().stream().limit(MAX_KEYS_IN_FILTER)));
            selectWorstKey(finding);
            if (finding.keys().size() > MAX_KEYS_IN_FILTER) {
                notifier.warn(Texts.forPackageOf(FindingRoutes.class)
                        .text(
                                "keys.cut",
                                MAX_KEYS_IN_FILTER,
                                Formats.count(finding.keys().size())));
            }
        }
    }

    private void selectWorstKey(Finding finding) {
        finding.keys().stream().findFirst().ifPresent(navigation.keys()::reveal);
    }

    private void take(NextStep step) {
        Views views = navigation.views();
        switch (step) {
            case NextStep.Release release -> keys.actions().forceReleaseAll(release.keys(), release.probable());
            case NextStep.ShowKeys _ -> views.open(Views.KEYS);
            case NextStep.ShowTimeline(Key key) -> navigation.showTimeline(new Subject.OfKey(key));
            case NextStep.ShowPattern(KeyPattern pattern) -> navigation.navigateTo(new Subject.OfPattern(pattern));
            case NextStep.ShowNodes _ -> views.open("nodes");
            case NextStep.ShowEvents _ -> views.open("events");
            case NextStep.CheckConnection _ -> views.openConnect();
        }
    }

    private boolean isPossible(NextStep step) {
        return switch (step) {
            case NextStep.Release release -> !release.keys().isEmpty() && !isReplay && !isReadOnly();

            case NextStep.CheckConnection _ -> !isReplay;
            case NextStep.ShowKeys _,
                    NextStep.ShowTimeline _,
                    NextStep.ShowPattern _,
                    NextStep.ShowNodes _,
                    NextStep.ShowEvents _ -> true;
        };
    }

    private boolean isReadOnly() {
        return model.situation().state().safeguards().readOnly();
    }
}
