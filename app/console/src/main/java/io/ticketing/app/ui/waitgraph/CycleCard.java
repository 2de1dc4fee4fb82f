package io.ticketing.app.ui.waitgraph;

import io.ticketing.app.insight.WaitCycle;
import io.ticketing.app.insight.WaitLink;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** A possible deadlock: who waits for whom around the circle, and what ends it soonest. */
final class CycleCard extends VBox {
    private final WaitCycle cycle;
    private final WaitWords words;
    private final Label end = Labels.of("", "cycle-end");

    CycleCard(WaitCycle cycle, WaitWords words) {
        this.cycle = cycle;
        this.words = words;
        getStyleClass().addAll("card", "cycle-card");
        Label heading = new Label(words.heading(cycle), Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm"));
        heading.getStyleClass().add("cycle-heading");
        getChildren().addAll(heading, circle(), end, Labels.wrapped(words.explanation(cycle), "muted"));
    }

    private FlowPane circle() {
        FlowPane circle = new FlowPane(6, 4);
        for (WaitLink link : cycle.links()) {
            circle.getChildren().addAll(party(words.party(link.waiter())), arrow(link));
        }
        circle.getChildren().add(party(words.party(cycle.links().getFirst().waiter())));
        return circle;
    }

    private static Node party(String name) {
        return Labels.of(name, "cycle-party");
    }

    private Node arrow(WaitLink link) {
        Label label = new Label(words.key(link), Icons.of(MaterialDesignA.ARROW_RIGHT_THIN, "cycle-arrow"));
        label.getStyleClass().add("cycle-key");
        label.setTooltip(new Tooltip(words.key(link)));
        return label;
    }

    /** Lets the lease run. */
    void tick(long nowNanos) {
        end.setText(words.end(cycle, nowNanos));
    }
}
