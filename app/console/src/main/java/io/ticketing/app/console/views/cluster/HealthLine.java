package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.analysis.health.HealthVerdict;
import io.ticketing.app.operations.analysis.health.ReportedHealth;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.css.PseudoClass;

/** Answers below the headline whether the nodes are well. */
final class HealthLine extends StatusLine {
    private static final PseudoClass MARKED = PseudoClass.getPseudoClass("marked");

    private final Texts texts = Texts.forPackageOf(HealthLine.class);

    HealthLine(String id) {
        super(id);
        getStyleClass().add("health-line");
    }

    /** Shows the verdict. It calls the nodes well only if they also work normally. */
    void show(List<ReportedHealth> nodes, boolean workNormally) {
        HealthVerdict verdict = new HealthVerdict(nodes);
        String text = verdict.text();
        boolean areWell = workNormally && nodes.stream().noneMatch(ReportedHealth::holdsUpGrants);
        pseudoClassStateChanged(MARKED, verdict.level().needsLook());
        switch (verdict.level()) {
            case NORMAL -> show(Health.GOOD, areWell ? texts.text("health.well", text, nodes.size()) : text);
            case UNKNOWN -> show(Health.UNKNOWN, text);
            case WARNING -> show(Health.WARNING, texts.text("health.look", text));
            case ALARM -> show(Health.ALARM, texts.text("health.look", text));
        }
    }
}
