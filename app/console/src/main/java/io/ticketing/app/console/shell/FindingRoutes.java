package io.ticketing.app.console.shell;

import io.ticketing.app.console.pages.names.NamesViewModel;
import io.ticketing.app.console.views.overview.FindingAnswers;
import io.ticketing.app.console.views.overview.OverviewRoutes;
import io.ticketing.app.console.views.overview.OverviewViewModel;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.Optional;
import java.util.function.Predicate;

/** Navigates from a finding to the view or dialog for its recommended action. Use it only on the JavaFX thread. */
record FindingRoutes(Navigation navigation, KeysPage keys, OverviewViewModel model, boolean isReplay) {
    OverviewRoutes destinations(Runnable thresholds, NamesViewModel names) {
        return new OverviewRoutes(
                this::showKeys,
                this::take,
                this::isPossible,
                navigation::showNode,
                navigation::showAt,
                thresholds,
                isReplay
                        ? Optional.empty()
                        : Optional.of(new FindingAnswers(
                                model, names, () -> navigation.views().open("names"))));
    }

    private void showKeys(String title, Predicate<Key> concerned) {
        keys.showOnly(title, concerned);
        navigation.views().open(Views.KEYS);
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
        return model.target()
                .getValue()
                .filter(target -> target.safeguards().readOnly())
                .isPresent();
    }
}
