package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.findings.Severity;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/**
 * Shows the overall assessment of the server in one sentence, with what could not be observed below it. Its details say
 * how clients were served and what was examined.
 */
final class Headline extends HBox {
    private final FontIcon icon = Icons.of(MaterialDesignH.HELP_CIRCLE_OUTLINE, "headline-icon");
    private final Label headline = Labels.note("overview-sentence");
    private final Label fault = Labels.note("overview-fault", "warning-text");
    private final Label scope = Labels.note("overview-scope", "hint");
    private final DetailsLink opener = new DetailsLink("overview-open", this::refresh);
    private final boolean isAlwaysOpen;
    private @Nullable OverviewSnapshot snapshot;

    Headline(boolean isAlwaysOpen) {
        this.isAlwaysOpen = isAlwaysOpen;
        getStyleClass().add("headline");
        setMinHeight(USE_PREF_SIZE);
        HBox sentence = new HBox(headline);
        setHgrow(headline, Priority.ALWAYS);
        if (!isAlwaysOpen) {
            sentence.getChildren().add(opener);
        }
        VBox lines = new VBox(sentence, fault, scope);
        lines.setAlignment(Pos.CENTER_LEFT);
        setHgrow(lines, Priority.ALWAYS);
        getChildren().addAll(icon, lines);
    }

    void show(OverviewSnapshot now) {
        snapshot = now;
        refresh();
    }

    private void refresh() {
        if (snapshot == null) {
            return;
        }
        Verdict verdict = isAlwaysOpen || opener.isOpen() ? Verdict.coarse(snapshot) : Verdict.brief(snapshot);
        SeverityStyles.mark(this, verdict.level());
        icon.setIconCode(iconOf(verdict.level()));
        headline.setText(verdict.headline());
        fault.setText(verdict.fault());
        scope.setText(LinkedParagraph.withWholeDurations(verdict.scope()));
    }

    private static Ikon iconOf(Verdict.VerdictLevel level) {
        return switch (level) {
            case CRITICAL -> SeverityStyles.icon(Severity.CRITICAL);
            case WARNING -> SeverityStyles.icon(Severity.WARNING);
            case ACKNOWLEDGED -> SeverityStyles.ACKNOWLEDGED_ICON;
            case UNKNOWN -> MaterialDesignH.HELP_CIRCLE_OUTLINE;
            case CALM -> MaterialDesignC.CHECK_CIRCLE;
        };
    }
}
