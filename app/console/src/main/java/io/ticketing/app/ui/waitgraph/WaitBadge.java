package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.InsightSnapshot;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.words.Texts;
import javafx.scene.control.Button;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Says above every view that requests wait in a circle, or that a waiter was overtaken on a release since somebody last
 * looked; leads to both. Out of the way while there is neither.
 */
public final class WaitBadge extends Button {
    private final Texts texts = Texts.beside(WaitBadge.class);
    private final Insights insights;
    private long seenErrors;

    /** Shows nothing yet; {@code open} leads to who waits for whom. */
    public WaitBadge(Insights insights, Runnable open) {
        this.insights = insights;
        setId("wait-badge");
        getStyleClass().add("alarm-badge");
        setGraphic(Icons.of(MaterialDesignA.ALERT_OCTAGON));
        setTooltip(new Tooltip(texts.text("badge.hint")));
        setMinWidth(Region.USE_PREF_SIZE);
        setOnAction(_ -> {
            seenErrors = insights.newest().fairness().errorsInAll();
            open.run();
        });
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows what is known now. */
    public void tick() {
        InsightSnapshot now = insights.newest();
        long errors = now.fairness().errorsInAll();
        // Another server counts from the beginning.
        seenErrors = Math.min(seenErrors, errors);
        String words = words(now, errors > seenErrors);
        if (!words.equals(getText())) {
            setText(words);
            setVisible(!words.isEmpty());
        }
    }

    private String words(InsightSnapshot now, boolean isUnfair) {
        if (now.graph().cycles().isEmpty()) {
            return isUnfair ? texts.text("badge.unfair") : "";
        }
        return now.graph().cycles().stream().anyMatch(cycle -> cycle.certain())
                ? texts.text("cycle.certain")
                : texts.text("cycle.possible");
    }
}
