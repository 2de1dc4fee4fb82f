package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** Shows the title, the severity and the time of a finding or an open incident, on a card or on the wall display. */
final class FindingHeading extends FlowPane {
    private static final PseudoClass FADED = PseudoClass.getPseudoClass("faded");
    private static final PseudoClass MENDED = PseudoClass.getPseudoClass("mended");
    private static final PseudoClass PAGED = PseudoClass.getPseudoClass("paged");

    private final Texts texts = Texts.forPackageOf(FindingHeading.class);
    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT, "finding-icon");
    private final Label title = Labels.uncut("", "finding-title");
    private final Label severity = Labels.uncut("", "finding-severity");
    private final LinkedParagraph subject = new LinkedParagraph("finding-subject");
    private final Label when = Labels.uncut("", "finding-when");
    private final Label outcome = Labels.of("", "finding-outcome", Labels.CUT_AT_END);

    FindingHeading() {
        getStyleClass().add("finding-heading");
        title.setGraphic(icon);
        outcome.visibleProperty().bind(outcome.textProperty().isNotEmpty());
        outcome.managedProperty().bind(outcome.visibleProperty());
        getChildren().addAll(title, severity, subject, when, outcome);
    }

    /** Returns the width of one line, so that the heading wraps only if the card is too narrow. */
    @Override
    protected double computePrefWidth(double height) {
        return getManagedChildren().stream()
                .mapToDouble(part -> Math.ceil(part.prefWidth(-1) + getHgap()))
                .sum();
    }

    /** Shows a trouble, and colors the surrounding card by its severity. */
    void show(Trouble trouble, OverviewSnapshot snapshot, Node card) {
        Finding finding = trouble.finding();
        SeverityStyles.mark(card, trouble.severity());
        card.pseudoClassStateChanged(FADED, snapshot.isLastSeen(finding) || snapshot.isMuted(finding));
        card.pseudoClassStateChanged(
                MENDED, trouble.incident().filter(IncidentRecord::isMended).isPresent());
        card.pseudoClassStateChanged(PAGED, trouble.isOpenIncident() && trouble.goesOn());
        title.setText(trouble.incident()
                .filter(record -> record.causes().size() > 1)
                .map(snapshot.rows()::title)
                .orElseGet(() -> snapshot.formatter().title(finding)));
        icon.setIconCode(iconOf(trouble, snapshot));
        outcome.setText(snapshot.answer(finding));
        if (trouble.incident().isPresent()) {
            show(trouble.incident().get(), trouble, snapshot);
        } else {
            severity.setText(snapshot.formatter().severity(finding.severity()));
            subject.show(LinkedText.EMPTY);
            when.setText(snapshot.when(finding));
        }
    }

    private static Ikon iconOf(Trouble trouble, OverviewSnapshot snapshot) {
        if (snapshot.isMuted(trouble.finding())) {
            return SeverityStyles.MUTED_ICON;
        }
        if (trouble.incident().filter(IncidentRecord::isMended).isPresent()) {
            return MaterialDesignC.CHECK_CIRCLE_OUTLINE;
        }
        return trouble.isOpenIncident() && !trouble.goesOn()
                ? MaterialDesignP.PAUSE_CIRCLE_OUTLINE
                : SeverityStyles.icon(trouble.severity());
    }

    private void show(IncidentRecord incident, Trouble trouble, OverviewSnapshot snapshot) {
        severity.setText(texts.text(
                !incident.goesOn()
                        ? incident.isMended() ? "incident.mended" : "incident.quiet"
                        : trouble.severity() == Severity.CRITICAL ? "incident.critical" : "incident.open"));
        subject.show(
                incident.subject().isEmpty()
                        ? LinkedText.EMPTY
                        : new LinkedText(List.of(PastCells.subjectOf(incident, snapshot.rows()))));
        String since = snapshot.rows().began(incident);
        if (snapshot.isLastSeen(trouble.finding())) {
            when.setText(snapshot.when(trouble.finding()));
        } else if (trouble.goesOn()) {
            when.setText(texts.text("incident.since", since));
        } else {
            when.setText(texts.text("incident.paused", since, snapshot.rows().last(incident)));
        }
    }
}
