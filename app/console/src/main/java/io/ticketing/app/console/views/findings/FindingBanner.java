package io.ticketing.app.console.views.findings;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.ledger.Cost;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** Begins the details of a key, a pattern or a client with its finding and its open incident. It takes no space while there is neither. */
public final class FindingBanner extends VBox {
    private final Texts texts = Texts.forPackageOf(FindingBanner.class);
    private final CurrentFindings findings;
    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT, "finding-icon");
    private final Label title = Labels.paragraph("", "strip-title");
    private final Label lead = Labels.paragraph("");
    private final Label total = Labels.paragraph("", "incident-total");
    private final Label advice = Labels.paragraph("", "hint");
    private boolean isAdviceWanted = true;

    public FindingBanner(String id, CurrentFindings findings) {
        this.findings = findings;
        setId(id);
        getStyleClass().add("finding-banner");
        title.setGraphic(icon);
        getChildren().addAll(title, lead, total, advice);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Decides whether the advice appears from the next refresh on. */
    public void setAdviceWanted(boolean isWanted) {
        isAdviceWanted = isWanted;
    }

    /** Shows the present finding about a subject. Call it at each refresh. */
    public void show(Optional<Subject> subject) {
        show(subject, subject.flatMap(findings::about));
    }

    /** Shows a finding, or none. The bar below every view already tells of the operator's own lock. */
    public void showFinding(Optional<Finding> any) {
        show(Optional.empty(), any);
    }

    private void show(Optional<Subject> subject, Optional<Finding> any) {
        Optional<Finding> found = any.filter(finding -> finding.kind() != FindingKind.OWN_LOCK);
        Optional<IncidentRecord> incident = findings.incidentOf(subject, found);
        IncidentRowFormatter rows = findings.rows();
        setVisible(found.isPresent() || incident.isPresent());
        total.setText(incident.filter(record -> !record.cost().equals(Cost.NONE))
                .map(record -> texts.text("incident.total", rows.subject(record), rows.total(record)))
                .orElse(""));
        incident.filter(_ -> found.isEmpty()).ifPresent(record -> {
            Severity severity = record.goesOn() ? Severity.WARNING : Severity.NOTICE;
            SeverityStyles.mark(this, severity);
            icon.setIconCode(SeverityStyles.icon(severity));
            title.setText(texts.text("incident.title", rows.state(record)));
            lead.setText(findings.causeIn(record, subject));
            advice.setText("");
        });
        found.ifPresent(finding -> {
            FindingFormatter formatter = findings.formatter().besideFigures();
            SeverityStyles.mark(this, finding.severity());
            icon.setIconCode(SeverityStyles.icon(finding.severity()));
            title.setText(formatter.title(finding));
            lead.setText(formatter.lead(finding));
            advice.setText(isAdviceWanted ? formatter.advice(finding) : "");
        });
    }
}
