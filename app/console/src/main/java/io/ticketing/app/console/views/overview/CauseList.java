package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Lists the causes of an incident that has several, each with its culprit, its cost and its end. */
final class CauseList extends VBox {
    /** A card lists the first cause, which has paged, and this many of the latest. Its details list all. */
    static final int BRIEF = 3;

    private final Texts texts = Texts.forPackageOf(CauseList.class);
    private final List<Entry> entries = new ArrayList<>();

    private static final class Entry extends VBox {
        private final Label heading = Labels.paragraph("", "cause-heading");
        private final LinkedParagraph words = new LinkedParagraph("cause-words");
        private final Label outcome = Labels.paragraph("", "cause-outcome");

        Entry() {
            getStyleClass().add("cause");
            getChildren().addAll(heading, words, outcome);
        }
    }

    CauseList() {
        getStyleClass().add("cause-list");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
    }

    /**
     * Shows these causes, or nothing.
     *
     * @param above the finding of which the card has told already
     */
    void show(List<IncidentRowFormatter.Cause> causes, Finding above, boolean isDetailed) {
        while (entries.size() < causes.size()) {
            entries.add(new Entry());
        }
        List<Entry> shown = new ArrayList<>();
        for (int index = 0; index < causes.size(); index++) {
            IncidentRowFormatter.Cause cause = causes.get(index);
            Entry entry = entries.get(index);
            boolean isTold = above.isActive() && cause.finding().isActive() && above.isSameTroubleAs(cause.finding());
            List<LinkedText.Part> parts =
                    new ArrayList<>(isTold ? List.of() : cause.lead().parts());
            if (!cause.cost().isEmpty()) {
                parts.add(new LinkedText.Part((isTold ? "" : " ").concat(cause.cost()), Optional.empty()));
            }
            entry.heading.setText(texts.text("cause.heading", index + 1, cause.title(), cause.period()));
            entry.words.show(new LinkedText(parts));
            entry.outcome.setText(String.join("\n", cause.outcome()));
            if (isDetailed || index == 0 || index >= causes.size() - BRIEF) {
                shown.add(entry);
            }
        }
        ItemLists.update(getChildren(), List.copyOf(shown));
        setVisible(!causes.isEmpty());
    }
}
