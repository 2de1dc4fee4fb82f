package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.words.Texts;
import javafx.scene.control.Button;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Says above every view that clients are in a deadlock, or that a waiter was overtaken on a release since somebody last
 * looked; leads to both. Out of the way while there is neither.
 */
public final class WaitBadge {
    private final Texts texts = Texts.beside(WaitBadge.class);
    private final Insights insights;
    private final Button button;
    private long seenErrors;

    /** Shows nothing yet; {@code open} leads to who waits for whom. */
    public WaitBadge(Insights insights, Runnable open) {
        this.insights = insights;
        this.button = Buttons.badge("wait-badge", texts.text("badge.hint"), MaterialDesignA.ALERT_OCTAGON, () -> {
            seenErrors = insights.newest().fairness().errorsInAll();
            open.run();
        });
    }

    /** To be put above the views. */
    public Button button() {
        return button;
    }

    /** Shows what is known now. */
    public void tick() {
        InsightSnapshot now = insights.newest();
        long errors = now.fairness().errorsInAll();
        // Another server counts from the beginning.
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
