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
    private final LinkedParagraph headline = new LinkedParagraph("headline-sentence");
    private final Label fault = Labels.note("overview-fault", "warning-text");
    private final Label scope = Labels.note("overview-scope", "hint");
    private final DetailsLink opener = DetailsLink.ofDetails("overview-open", this::refresh);
    private final boolean isOnWall;
    private @Nullable OverviewSnapshot snapshot;
    private HeadlineSentence sentence = HeadlineSentence.NONE;

    Headline(boolean isOnWall) {
        this.isOnWall = isOnWall;
        getStyleClass().add("headline");
        headline.setId("overview-sentence");
        setMinHeight(USE_PREF_SIZE);
        HBox first = new HBox(headline);
        setHgrow(headline, Priority.ALWAYS);
        if (!isOnWall) {
            first.getChildren().add(opener);
        }
        VBox lines = new VBox(first, fault, scope);
        lines.setAlignment(Pos.CENTER_LEFT);
        setHgrow(lines, Priority.ALWAYS);
        getChildren().addAll(icon, lines);
    }

    void show(OverviewSnapshot now) {
        snapshot = now;
        refresh();
    }

    /** Returns the sentence, which the first card does not repeat. */
    HeadlineSentence sentence() {
        return sentence;
    }

    private void refresh() {
        if (snapshot == null) {
            return;
        }
        Verdict verdict = isOnWall
                ? Verdict.onWall(snapshot)
                : opener.isOpen() ? Verdict.coarse(snapshot) : Verdict.brief(snapshot);
        SeverityStyles.mark(this, verdict.level());
        icon.setIconCode(iconOf(verdict.level()));
        sentence = Verdict.sentence(snapshot);
        // Nobody follows a link on a wall.
        headline.show(isOnWall ? HeadlineSentence.of(verdict.headline()).text() : sentence.text());
        fault.setText(verdict.fault());
        scope.setText(LinkedParagraph.withWholeDurations(verdict.scope()));
    }

    private static Ikon iconOf(Verdict.VerdictLevel level) {
        return switch (level) {
            case CRITICAL -> SeverityStyles.icon(Severity.CRITICAL);
            case WARNING -> SeverityStyles.icon(Severity.WARNING);
            case MUTED -> SeverityStyles.MUTED_ICON;
            case UNKNOWN -> MaterialDesignH.HELP_CIRCLE_OUTLINE;
            case CALM -> MaterialDesignC.CHECK_CIRCLE;
        };
    }
}
