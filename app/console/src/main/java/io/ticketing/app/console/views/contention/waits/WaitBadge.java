package io.ticketing.app.console.views.contention.waits;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.Button;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * A badge in the top bar. It appears when a released key was granted out of queue order since the user last clicked the
 * badge, and it leads to the check of queue order.
 */
public final class WaitBadge {
    private final Texts texts = Texts.forPackageOf(WaitBadge.class);
    private final InsightSource source;
    private final Button button;
    private long seenErrors;

    /** Creates the badge. {@code open} shows the check of queue order. */
    public WaitBadge(InsightSource source, Runnable open) {
        this.source = source;
        this.button = Buttons.badge("wait-badge", texts.text("badge.hint"), MaterialDesignA.ALERT_OCTAGON, () -> {
            seenErrors = source.newest().fairness().totalErrors();
            open.run();
        });
    }

    public Button button() {
        return button;
    }

    /** Updates the badge. */
    public void tick() {
        long errors = source.newest().fairness().totalErrors();
        // The count starts again from zero for another server.
        seenErrors = Math.min(seenErrors, errors);
        button.setText(errors > seenErrors ? texts.text("badge.unfair") : "");
    }
}
