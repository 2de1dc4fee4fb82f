package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.FocusTooltip;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Loading;
import io.ticketing.app.operations.state.ConsoleState;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import org.controlsfx.control.StatusBar;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * The bar at the bottom of the window. It shows notices and the age of the data, and has the
 * details of the connection in a tooltip.
 */
public final class ConsoleStatusBar extends StatusBar {
    private final StatusFormatter formatter = new StatusFormatter();
    private final Label warning = Labels.uncut("", "warning-text");
    private final Label loading = Labels.uncut("", "warning-text");
    private final Label summary = Labels.of("", Labels.CUT_AT_END);
    private final Tooltip details = FocusTooltip.install(summary);
    private ConsoleState shown = ConsoleState.EMPTY;

    /** Creates an empty bar with the line of notices at its start and the buttons at its end. */
    public ConsoleStatusBar(Node notices, Node awaited, Node button) {
        summary.setId("status-summary");
        summary.setGraphic(Icons.of(MaterialDesignP.PULSE));
        warning.setId("status-warning");
        warning.setGraphic(Icons.of(MaterialDesignA.ALERT, "waiting-icon"));
        warning.setTooltip(details);
        loading.setId("status-loading");
        loading.setGraphic(Icons.of(MaterialDesignT.TIMER_SAND, "waiting-icon"));
        loading.setTooltip(new Tooltip(formatter.loadingHint()));
        hideWhileEmpty(loading);
        hideWhileEmpty(summary);
        hideWhileEmpty(warning);
        details.setOnShowing(_ -> details.setText(formatter.details(shown)));
        setText("");
        setFocusTraversable(false);
        setMinWidth(0);
        // ControlsFX's fixed height would not grow with the text size.
        setPrefHeight(USE_COMPUTED_SIZE);
        getLeftItems().add(notices);
        getRightItems().addAll(loading, warning, summary, awaited, button);
        // The spare width goes to the notices. The bar's own text cannot show them, because it is not a button.
        skinProperty().subscribe(() -> GridPane.setHgrow(notices.getParent(), Priority.ALWAYS));
    }

    private static void hideWhileEmpty(Label label) {
        label.visibleProperty().bind(label.textProperty().isNotEmpty());
        label.managedProperty().bind(label.visibleProperty());
    }

    /** Shows the state at the given time, and what the diagnosis is still reading. */
    public void show(ConsoleState state, Optional<Loading> awaited, long nowNanos) {
        loading.setText(awaited.map(formatter::loading).orElse(""));
        shown = state;
        summary.setText(formatter.age(state, nowNanos));
        warning.setText(formatter.warning(state));
        if (details.isShowing()) {
            details.setText(formatter.details(state));
        }
    }
}
