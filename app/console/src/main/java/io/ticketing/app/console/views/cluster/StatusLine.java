package io.ticketing.app.console.views.cluster;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Sums up a server or a cluster with an icon and one line of text. It never wraps, so nothing below it moves. */
sealed class StatusLine extends Label permits HealthLine {
    private final Node unknown = Icons.of(MaterialDesignC.CIRCLE_OUTLINE);
    private final Node good = Icons.of(MaterialDesignC.CHECK_CIRCLE, "mark-good");
    private final Node warning = Icons.of(MaterialDesignA.ALERT, "mark-warning");
    private final Node alarm = Icons.of(MaterialDesignA.ALERT_OCTAGON, "mark-alarm");

    enum Health {
        UNKNOWN,
        GOOD,
        WARNING,
        ALARM
    }

    StatusLine(String id) {
        setId(id);
        getStyleClass().addAll("status-line", Labels.CUT_AT_END);
    }

    void show(Health health, String text) {
        setText(text);
        setGraphic(
                switch (health) {
                    case UNKNOWN -> unknown;
                    case GOOD -> good;
                    case WARNING -> warning;
                    case ALARM -> alarm;
                });
    }
}
