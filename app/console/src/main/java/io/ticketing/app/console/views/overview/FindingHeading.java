package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/**
 * Shows the title, the severity and the time of a finding, on a card or on the wall display. The heading of an ended
 * finding also says what it was about and what ended it, because it is all that is shown at first.
 */
final class FindingHeading extends FlowPane {
    private static final PseudoClass FADED = PseudoClass.getPseudoClass("faded");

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

    /** Shows a finding, and colors the surrounding card by its severity. */
    void show(Finding finding, OverviewSnapshot snapshot, Node card) {
        FindingFormatter formatter = snapshot.formatter();
        SeverityStyles.mark(card, finding.severity());
        card.pseudoClassStateChanged(
                FADED, !finding.isActive() || snapshot.isLastSeen(finding) || snapshot.isAcknowledged(finding));
        title.setText(formatter.title(finding));
        severity.setText(formatter.severity(finding.severity()));
        if (finding.isActive()) {
            icon.setIconCode(
                    snapshot.isAcknowledged(finding)
                            ? SeverityStyles.ACKNOWLEDGED_ICON
                            : SeverityStyles.icon(finding.severity()));
            when.setText(snapshot.when(finding));
            outcome.setText(snapshot.answer(finding));
        } else {
            icon.setIconCode(MaterialDesignH.HISTORY);
            subject.show(subjectOf(finding, formatter));
            when.setText(formatter.period(finding));
            outcome.setText(formatter.ending(finding));
        }
    }

    private static LinkedText subjectOf(Finding finding, FindingFormatter formatter) {
        Optional<Subject> subject = finding.keys().stream()
                .filter(key -> key.text().equals(finding.subject()))
                .<Subject>map(Subject.OfKey::new)
                .findFirst()
                .or(() -> finding.pattern().map(Subject.OfPattern::new))
                .or(() -> finding.keys().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new Subject.OfPattern(new KeyPattern(finding.subject()))));
        return finding.subject().isEmpty()
                ? LinkedText.EMPTY
                : new LinkedText(List.of(new LinkedText.Part(formatter.subject(finding), subject)));
    }
}
