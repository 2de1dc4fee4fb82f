package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Brief;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.FindingMessage;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Tells of an incident or a finding with a sentence, its figures, the advice and one button, and the rest on demand. The same
 * controls are reused while it changes.
 *
 * <p>No size in it may be bound to another. It would change during a layout pass, which does not tell the parents, so a card
 * would keep the height that it needed at its former width.
 */
final class TroubleBody extends VBox {
    /** Going back shows the moment this long before a finding's end, at which it is still active despite clock rounding. */
    static final long BEFORE_END_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Texts texts = Texts.forPackageOf(TroubleBody.class);
    private final OverviewRoutes routes;
    private final LinkedParagraph lead = new LinkedParagraph("finding");
    private final LinkedParagraph caveats = new LinkedParagraph("finding-caveats");
    private final FigureRow figures = new FigureRow("finding-figures");
    private final LinkedParagraph parties = new LinkedParagraph("incident-parties");
    private final Label harm = Labels.paragraph("", "incident-harm");
    private final CauseList causes = new CauseList();
    private final Label done = Labels.paragraph("", "incident-done");
    private final LinkedParagraph advice = new LinkedParagraph("finding-advice");
    private final Button step = button("finding-step", this::takeStep);
    private final Button save = button("finding-save", this::save);
    private final NotesPane notes;
    private @Nullable FindingDetails details;
    private Optional<NextStep> offered = Optional.empty();
    private LinkedText rest = LinkedText.EMPTY;
    private boolean isDetailed;
    private Trouble trouble;
    private OverviewSnapshot snapshot;

    TroubleBody(Trouble trouble, OverviewSnapshot snapshot, OverviewRoutes routes) {
        this.trouble = trouble;
        this.snapshot = snapshot;
        this.routes = routes;
        this.notes = new NotesPane(routes.answers().map(FindingAnswers::notes));
        getStyleClass().add("finding-words");
        setMinHeight(USE_PREF_SIZE);
        // A colleague's note must not move the button.
        getChildren().addAll(lead, caveats, figures, parties, causes, done, new BesideOrBelow(advice, step), notes);
    }

    /** Creates a button that takes no space while it has no text. */
    static Button button(String id, Runnable action) {
        Button button = Buttons.of(id, "", action);
        button.visibleProperty().bind(button.textProperty().isNotEmpty());
        button.managedProperty().bind(button.visibleProperty());
        return button;
    }

    void show(Trouble next, OverviewSnapshot now, boolean showsDetails, HeadlineSentence said) {
        trouble = next;
        isDetailed = showsDetails;
        snapshot = now.about(next);
        Finding finding = trouble.finding();
        Brief brief = snapshot.formatter().besideFigures().brief(finding);
        lead.show(said.isLead() || trouble.isToldByItsCauses() ? LinkedText.EMPTY : brief.lead());
        caveats.show(trouble.isToldByItsCauses() ? LinkedText.EMPTY : brief.caveats());
        rest = brief.rest();
        showFigures(snapshot.now().nowNanos());
        parties.show(IncidentParties.of(trouble, snapshot, brief.lead(), said.namesTeam(), showsDetails));
        showCauses();
        advice.show(advice());
        showStep(showsDetails);
        notes.show(trouble, snapshot, showsDetails);
        if (showsDetails) {
            showDetails();
        } else if (details != null) {
            getChildren().removeAll(harm, details);
        }
    }

    private void showCauses() {
        IncidentRowFormatter rows = snapshot.rows();
        List<IncidentRowFormatter.Cause> all = trouble.row().map(rows::causes).orElse(List.of());
        causes.show(all.size() > 1 ? all : List.of(), trouble.finding(), isDetailed);
        List<String> lines = new ArrayList<>(all.size() == 1 ? all.getFirst().outcome() : List.of());
        lines.addAll(trouble.row().map(rows::besideCauses).orElseGet(() -> rows.releaseSentences(trouble.releases())));
        if (trouble.incident().isEmpty() && FindingFormatter.hasOtherEnding(trouble.finding(), trouble.releases())) {
            lines.add(snapshot.formatter().ending(trouble.finding()));
        }
        done.setText(String.join("\n", lines));
    }

    /** What is left to do about a mended incident comes before the time at which its alert closes. */
    private LinkedText advice() {
        String closing = trouble.incident().map(snapshot.rows()::closing).orElse("");
        if (closing.isEmpty()) {
            return snapshot.advice(trouble.finding());
        }
        List<LinkedText.Part> parts = new ArrayList<>();
        if (!trouble.finding().advice().equals(FindingMessage.STILL_OPEN)) {
            parts.addAll(snapshot.advice(trouble.finding()).parts());
        }
        parts.add(new LinkedText.Part((parts.isEmpty() ? "" : " ").concat(closing), Optional.empty()));
        return new LinkedText(parts);
    }

    /** A monitor renews its totals only every few seconds, and several causes share them, so they say what time they cover. */
    private String countedAt() {
        IncidentRowFormatter rows = snapshot.rows();
        boolean isWatched = snapshot.list().watched().includes(snapshot.now().nowNanos());
        return trouble.incident()
                .filter(incident ->
                        incident.goesOn() && (isWatched || incident.causes().size() > 1))
                .map(incident -> incident.causes().size() > 1
                        ? texts.text("incident.paused", rows.began(incident), rows.last(incident))
                        : texts.text("figure.counted", rows.last(incident)))
                .orElse("");
    }

    /** Lets the age of a hold and its lease go on between two snapshots. */
    void showFigures(long nowNanos) {
        long elapsedNanos = snapshot.insight().nanosSinceFiguresOf(trouble.finding(), nowNanos);
        figures.show(FindingFigures.of(trouble, elapsedNanos, isDetailed, countedAt()));
    }

    /** Returns whether the trouble that was last shown has more to show on demand. */
    boolean hasDetails() {
        return FindingDetails.existFor(trouble.finding(), snapshot, routes, rest, detailsOfferKeys())
                || trouble.incident().isPresent()
                || !FindingFigures.of(trouble, 0, true, "").equals(FindingFigures.of(trouble, 0, false, ""))
                || canLeadBack();
    }

    private void showDetails() {
        Finding finding = trouble.finding();
        if (details == null) {
            details = new FindingDetails(finding, snapshot, routes, this::showKeys, save);
        }
        save.setText(texts.text(trouble.incident().isPresent() ? "step.save.incident" : "step.save.finding"));
        harm.setText(harmText());
        details.show(finding, snapshot, rest, detailsOfferKeys());
        if (details.getParent() == null) {
            getChildren().add(getChildren().indexOf(parties), harm);
            getChildren().add(details);
        }
    }

    /** The figures of an incident with failures say the same. */
    private String harmText() {
        return trouble.incident()
                .filter(_ -> trouble.finding().kind() != FindingKind.DEGRADED
                        && trouble.cost().failed() == 0)
                .map(snapshot.rows()::harm)
                .orElse("");
    }

    private boolean detailsOfferKeys() {
        return hasKeys() && !(offered.orElse(null) instanceof NextStep.ShowKeys);
    }

    private boolean canLeadBack() {
        return !trouble.finding().isActive() && routes.hasMoment().test(momentNanos());
    }

    private boolean hasKeys() {
        return !trouble.finding().keys().isEmpty()
                || trouble.finding().pattern().isPresent();
    }

    /** Returns the recommended step of an active finding. If it cannot be taken here and now, the keys can be shown. */
    private Optional<NextStep> mainStep() {
        Finding finding = trouble.finding();
        NextStep next = finding.nextStep();
        boolean isOffered = !(next instanceof NextStep.Release && snapshot.isLastSeen(finding))
                && routes.isPossible().test(next);
        return Optional.of(isOffered ? next : new NextStep.ShowKeys())
                .filter(chosen -> finding.isActive() && (hasKeys() || !(chosen instanceof NextStep.ShowKeys)));
    }

    /** Only the details lead back, so that the button which has just released a key does not get another meaning. */
    private void showStep(boolean showsDetails) {
        offered = mainStep();
        boolean leadsBack = showsDetails && canLeadBack();
        step.setText(
                leadsBack
                        ? texts.text("step.back")
                        : offered.map(snapshot.formatter()::step).orElse(""));
        ItemLists.update(
                step.getStyleClass(),
                offered.orElse(null) instanceof NextStep.Release
                        ? List.of("button", "danger-button")
                        : List.of("button"));
    }

    /** A record of version 0.6 may date its cause beyond the release that ended it. */
    private long momentNanos() {
        long sinceNanos = trouble.finding().sinceNanos();
        long endNanos = trouble.releases().stream()
                .mapToLong(release -> release.atNanos() - BEFORE_END_NANOS)
                .filter(nanos -> nanos > sinceNanos)
                .reduce(trouble.finding().lastNanos(sinceNanos), Math::min);
        return Math.max(sinceNanos, endNanos - BEFORE_END_NANOS);
    }

    private void takeStep() {
        if (!trouble.finding().isActive()) {
            routes.moment().accept(Optional.empty(), momentNanos());
        } else if (offered.orElse(null) instanceof NextStep.ShowKeys) {
            showKeys();
        } else {
            offered.ifPresent(routes.step());
        }
    }

    private void save() {
        routes.choice().save(trouble);
    }

    private void showKeys() {
        routes.keys().accept(trouble.finding());
    }
}
