package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.words.Texts;
import javafx.scene.control.Button;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * A badge above every view, which reports a deadlock, or that a waiter was overtaken on a release since the user last
 * looked. It opens the wait graph, and is hidden while there is nothing to report.
 */
public final class WaitBadge {
    private final Texts texts = Texts.beside(WaitBadge.class);
    private final Insights insights;
    private final Button button;
    private long seenErrors;

    /** Creates the badge. {@code open} opens the wait graph. */
    public WaitBadge(Insights insights, Runnable open) {
        this.insights = insights;
        this.button = Buttons.badge("wait-badge", texts.text("badge.hint"), MaterialDesignA.ALERT_OCTAGON, () -> {
            seenErrors = insights.newest().fairness().errorsInAll();
            open.run();
        });
    }

    public Button button() {
        return button;
    }

    /** Updates the badge. */
    public void tick() {
        InsightSnapshot now = insights.newest();
        long errors = now.fairness().errorsInAll();
        // The count starts again from zero for another server.
        seenErrors = Math.min(seenErrors, errors);
        button.setText(words(now, errors > seenErrors));
    }

    private String words(InsightSnapshot now, boolean isUnfair) {
        if (now.graph().cycles().stream().anyMatch(cycle -> Deadlocks.include(cycle, now.diagnosis()))) {
            return texts.text("cycle.deadlock");
        }
        return isUnfair ? texts.text("badge.unfair") : "";
    }
}
