package io.ticketing.app.console.views.findings;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** Begins the details of a key, a pattern or a client with its finding. It takes no space while there is none. */
public final class FindingBanner extends VBox {
    private final CurrentFindings findings;
    private final FontIcon icon = Icons.of(MaterialDesignA.ALERT, "finding-icon");
    private final Label title = Labels.paragraph("", "strip-title");
    private final Label lead = Labels.paragraph("");
    private final Label advice = Labels.paragraph("", "hint");
    private boolean isAdviceWanted = true;

    public FindingBanner(String id, CurrentFindings findings) {
        this.findings = findings;
        setId(id);
        getStyleClass().add("finding-banner");
        title.setGraphic(icon);
        getChildren().addAll(title, lead, advice);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Decides whether the advice appears from the next refresh on. */
    public void setAdviceWanted(boolean isWanted) {
        isAdviceWanted = isWanted;
    }

    /** Shows the present finding about a subject. Call it at each refresh. */
    public void show(Optional<Subject> subject) {
        showFinding(subject.flatMap(findings::about));
    }

    /** Shows a finding, or none. The bar below every view already tells of the operator's own lock. */
    public void showFinding(Optional<Finding> any) {
        Optional<Finding> found = any.filter(finding -> finding.kind() != FindingKind.OWN_LOCK);
        setVisible(found.isPresent());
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
