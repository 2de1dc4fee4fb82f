package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.operations.analysis.findings.Brief;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;

/**
 * Shows one finding as a sentence, its figures, the advice and one button, and the rest on demand. A finding that has
 * ended is only its heading until it is opened. The same controls are reused while the finding changes.
 *
 * <p>No size in a card may be bound to another. It would change during a layout pass, which does not tell the parents,
 * so the card would keep the height that it needed at its former width.
 */
final class FindingCard extends Card {
    /**
     * When the user goes back in time to a finding that has ended, the console shows the moment this long before its
     * end. The finding is then still active despite clock rounding.
     */
    private static final long BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.forPackageOf(FindingCard.class);
    private final OverviewRoutes routes;
    private final FindingHeading heading = new FindingHeading();
    private final Hyperlink acknowledge = new Hyperlink();
    private final DetailsLink opener = new DetailsLink("finding-open", this::refresh);
    private final HBox top = new HBox(heading, acknowledge, opener);
    private final LinkedParagraph lead = new LinkedParagraph("finding");
    private final LinkedParagraph caveats = new LinkedParagraph("finding-caveats");
    private final FigureRow figures = new FigureRow("finding-figures");
    private final LinkedParagraph advice = new LinkedParagraph("finding-advice");
    private final Button step = button("finding-step", this::takeStep);
    private final BesideOrBelow action = new BesideOrBelow(advice, step);
    private @Nullable FindingDetails details;
    private Optional<NextStep> offered = Optional.empty();
    private Finding finding;
    private OverviewSnapshot snapshot;

    FindingCard(Finding finding, OverviewSnapshot snapshot, OverviewRoutes routes) {
        this.finding = finding;
        this.snapshot = snapshot;
        this.routes = routes;
        getStyleClass().add("finding-card");
        setMinHeight(USE_PREF_SIZE);

        acknowledge.setId("finding-acknowledge");
        acknowledge.getStyleClass().add("link");
        acknowledge.setMinWidth(USE_PREF_SIZE);
        acknowledge.setTooltip(new Tooltip(texts.text("answer.hint")));
        acknowledge.setOnAction(_ -> toggleAcknowledged());
        acknowledge.setVisible(finding.isActive() && routes.answers().isPresent());
        acknowledge.setManaged(acknowledge.isVisible());
        if (!finding.isActive()) {
            heading.setOnMouseClicked(_ -> opener.fire());
        }
        top.getStyleClass().add("finding-top");
        HBox.setHgrow(heading, Priority.ALWAYS);
    }

    /** Creates a button that takes no space while it has no text. */
    static Button button(String id, Runnable action) {
        Button button = Buttons.of(id, "", action);
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    void show(Finding next, OverviewSnapshot now) {
        finding = next;
        snapshot = now;
        refresh();
    }

    private void refresh() {
        heading.show(finding, snapshot, this);
        acknowledge.setText(texts.text(snapshot.isAcknowledged(finding) ? "answer.undo" : "answer.acknowledge"));
        List<Node> parts = new ArrayList<>(List.of(top));
        if (finding.isActive() || opener.isOpen()) {
            Brief brief = snapshot.formatter().besideFigures().brief(finding);
            lead.show(brief.lead());
            caveats.show(brief.caveats());
            showFigures(snapshot.now().nowNanos());
            advice.show(snapshot.advice(finding));
            showStep();
            parts.addAll(List.of(lead, caveats, figures, action));
            if (opener.isOpen()) {
                parts.add(detailsWith(brief.rest()));
            }
        }
        // Only the last parts come and go. Setting all of them anew would take the focus from the heading.
        getChildren().retainAll(parts);
        getChildren().addAll(parts.subList(getChildren().size(), parts.size()));
    }

    /** Lets the age of a hold and its lease go on between two snapshots. */
    void showFigures(long nowNanos) {
        long elapsedNanos =
                snapshot.insight().analysedAt(nowNanos) - snapshot.insight().findingsNanos();
        figures.show(FindingFigures.of(finding, Math.max(0, elapsedNanos)));
    }

    private FindingDetails detailsWith(LinkedText rest) {
        if (details == null) {
            details = new FindingDetails(finding, snapshot, routes, this::showKeys);
        }
        boolean doesStepShowKeys = offered.orElse(null) instanceof NextStep.ShowKeys;
        details.show(finding, snapshot, rest, hasKeys() && !doesStepShowKeys);
        return details;
    }

    private boolean hasKeys() {
        return !finding.keys().isEmpty() || finding.pattern().isPresent();
    }

    /** Returns the recommended step of an active finding. If it cannot be taken here and now, the keys can be shown. */
    private Optional<NextStep> mainStep() {
        NextStep next = finding.nextStep();
        boolean isOffered = !(next instanceof NextStep.Release && snapshot.isLastSeen(finding))
                && routes.isPossible().test(next);
        return Optional.of(isOffered ? next : new NextStep.ShowKeys())
                .filter(chosen -> finding.isActive() && (hasKeys() || !(chosen instanceof NextStep.ShowKeys)));
    }

    private void showStep() {
        offered = mainStep();
        step.setText(
                finding.isActive() ? offered.map(snapshot.formatter()::step).orElse("") : texts.text("step.back"));
        ItemLists.update(
                step.getStyleClass(),
                offered.orElse(null) instanceof NextStep.Release
                        ? List.of("button", "danger-button")
                        : List.of("button"));
    }

    private void takeStep() {
        if (!finding.isActive()) {
            long lastNanos = finding.untilNanos().orElseThrow() - BEFORE_END_NANOS;
            routes.moment().accept(Optional.empty(), Math.max(finding.sinceNanos(), lastNanos));
        } else if (offered.orElse(null) instanceof NextStep.ShowKeys) {
            showKeys();
        } else {
            offered.ifPresent(routes.step());
        }
    }

    private void showKeys() {
        routes.keys().accept(finding);
    }

    private void toggleAcknowledged() {
        routes.answers().orElseThrow().model().setAcknowledged(finding, !snapshot.isAcknowledged(finding));
    }
}
