package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** Shows the heading and the summary of a finding, on a card or on the full-screen wall display. */
final class FindingText extends VBox {
    private static final PseudoClass FADED = PseudoClass.getPseudoClass("faded");

    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT, "finding-icon");
    private final Label title = Labels.uncut("", "finding-title");
    private final Label severity = Labels.uncut("", "finding-severity");
    private final Label when = Labels.uncut("", "finding-when");
    private final Label answer = Labels.uncut("", "finding-answer");
    private final StableHeightLabel summary = new StableHeightLabel("finding");

    FindingText() {
        getStyleClass().add("finding-text");
        title.setGraphic(icon);
        answer.visibleProperty().bind(answer.textProperty().isNotEmpty());
        answer.managedProperty().bind(answer.visibleProperty());
        FlowPane heading = new FlowPane(title, severity, when, answer);
        heading.getStyleClass().add("finding-heading");
        getChildren().addAll(heading, summary);
    }

    /** Shows a finding, and colors the surrounding card by its severity. */
    void show(Finding finding, OverviewSnapshot snapshot, Node card) {
        FindingFormatter formatter = snapshot.formatter();
        SeverityStyles.mark(card, finding.severity());
        card.pseudoClassStateChanged(
                FADED, !finding.isActive() || snapshot.isLastSeen(finding) || snapshot.isAcknowledged(finding));
        Ikon whileActive = snapshot.isAcknowledged(finding)
                ? SeverityStyles.ACKNOWLEDGED_ICON
                : SeverityStyles.icon(finding.severity());
        icon.setIconCode(finding.isActive() ? whileActive : MaterialDesignH.HISTORY);
        title.setText(formatter.title(finding));
        severity.setText(formatter.severity(finding.severity()));
        when.setText(snapshot.when(finding));
        answer.setText(snapshot.answer(finding));
        summary.showText(formatter.summary(finding));
    }
}
