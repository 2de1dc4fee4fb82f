package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** Shows the overall assessment of the server as a large headline, with what was examined below it. */
final class Headline extends HBox {
    private final FontIcon icon = Icons.of(MaterialDesignH.HELP_CIRCLE_OUTLINE, "headline-icon");
    private final Label headline = Labels.note("overview-sentence");
    private final Label fault = Labels.note("overview-fault", "warning-text");
    private final StableHeightLabel scope = new StableHeightLabel("hint");

    Headline() {
        getStyleClass().add("headline");
        setMinHeight(USE_PREF_SIZE);
        scope.setId("overview-scope");
        VBox lines = new VBox(headline, fault, scope);
        setHgrow(lines, Priority.ALWAYS);
        getChildren().addAll(icon, lines);
    }

    void show(Verdict verdict) {
        SeverityStyles.mark(this, verdict.level());
        icon.setIconCode(SeverityStyles.icon(verdict.level()));
        headline.setText(verdict.headline());
        fault.setText(verdict.fault());
        scope.showText(verdict.scope());
    }
}
