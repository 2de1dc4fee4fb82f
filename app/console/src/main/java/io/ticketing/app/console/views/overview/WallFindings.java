package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.findings.Brief;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/**
 * Shows as many findings as fit on the full-screen wall display, and lists the rest in one line, because nobody scrolls
 * a wall display.
 */
final class WallFindings extends VBox {
    private static final int MAX_CARDS = 6;
    private static final int FEW = 3;
    private static final int MAX_NOTES = 2;
    private static final int NOTE_LENGTH = 90;

    private final Texts texts = Texts.forPackageOf(WallFindings.class);
    private final FindingOrder order = new FindingOrder();
    private final List<WallCard> cards =
            Stream.generate(WallCard::new).limit(MAX_CARDS).toList();
    private final Label rest = Labels.of("", "strip-title", Labels.CUT_AT_END);
    private List<String> titles = List.of();
    private List<Trouble.Urgency> ranking = List.of();

    /** Gives the advice in the place of a sentence that the headline has already said. */
    private static final class WallCard extends Card {
        private final FindingHeading heading = new FindingHeading();
        private final Label lead = Labels.paragraph("", "finding");
        private final FigureRow figures = new FigureRow("wall-figures");
        private final NoteList notes = new NoteList();

        WallCard() {
            getStyleClass().add("finding-card");
            getChildren().add(new BesideOrBelow(new VBox(heading, lead), figures));
            getChildren().add(notes);
        }

        void show(Trouble trouble, OverviewSnapshot snapshot, HeadlineSentence headline) {
            heading.show(trouble, snapshot, this);
            OverviewSnapshot about = snapshot.about(trouble);
            Finding finding = trouble.finding();
            Brief brief = about.formatter().besideFigures().brief(finding);
            boolean isSaid = headline.on(trouble).isLead();
            lead.setText(LinkedParagraph.withWholeDurations(Stream.of(
                            isSaid ? "" : brief.lead().plain(),
                            brief.caveats().plain(),
                            about.formatter().ending(finding),
                            trouble.incident().map(about.rows()::closing).orElse(""),
                            isSaid ? about.advice(finding).plain() : "")
                    .filter(sentence -> !sentence.isEmpty())
                    .collect(Collectors.joining(" "))));
            notes.show(
                    trouble.notes().stream()
                            .map(note -> note.shortened(NOTE_LENGTH))
                            .toList(),
                    MAX_NOTES,
                    about.rows());
            long elapsedNanos = snapshot.insight()
                    .nanosSinceFiguresOf(finding, snapshot.now().nowNanos());
            figures.show(FindingFigures.of(trouble, elapsedNanos, false, ""));
        }
    }

    WallFindings() {
        getStyleClass().add("finding-list");
        setMinHeight(0);
        rest.setId("wall-rest");
        for (WallCard card : cards) {
            card.setVisible(false);
            card.managedProperty().bind(card.visibleProperty());
        }
        managedProperty().bind(visibleProperty());
        getChildren().addAll(cards);
        getChildren().add(rest);
    }

    void show(OverviewSnapshot snapshot, HeadlineSentence headline) {
        List<Trouble> troubles = snapshot.troubles();
        IdentityHashMap<Finding, Trouble> byFinding = new IdentityHashMap<>();
        troubles.forEach(trouble -> byFinding.put(trouble.finding(), trouble));
        List<Trouble.Urgency> ranks =
                troubles.stream().map(trouble -> trouble.urgency(snapshot)).toList();
        if (!ranks.equals(ranking)) {
            ranking = ranks;
            order.sortSoon();
        }
        List<Finding> findings =
                order
                        .arrange(
                                troubles.stream().map(Trouble::finding).toList(),
                                false,
                                snapshot.now().nowNanos())
                        .stream()
                        .map(FindingOrder.Entry::finding)
                        .toList();
        for (int i = 0; i < Math.min(MAX_CARDS, findings.size()); i++) {
            cards.get(i).show(Objects.requireNonNull(byFinding.get(findings.get(i))), snapshot, headline);
        }
        FindingFormatter formatter = snapshot.formatter();
        titles = findings.stream()
                .map(finding -> (formatter.title(finding) + " " + formatter.subject(finding)).strip())
                .toList();
        setVisible(!findings.isEmpty());
        // With few problems listed, the charts get the remaining space. With many, the list takes all the space that
        // the charts can spare.
        boolean areFew = findings.size() <= FEW;
        setPrefHeight(areFew ? USE_COMPUTED_SIZE : 0);
        setVgrow(this, areFew ? Priority.NEVER : Priority.ALWAYS);
    }

    /**
     * Shows as many cards as fit. Call it from the periodic refresh, because a change during a layout pass would not
     * reach the parents.
     */
    void fit() {
        int count = 0;
        double height = 0;
        while (count < Math.min(MAX_CARDS, titles.size())) {
            height += cards.get(count).prefHeight(getWidth()) + getSpacing();
            double needed = height + (count + 1 < titles.size() ? rest.prefHeight(-1) : -getSpacing());
            if (count > 0 && titles.size() > FEW && needed > getHeight()) {
                break;
            }
            count++;
        }
        for (int i = 0; i < MAX_CARDS; i++) {
            cards.get(i).setVisible(i < count);
        }
        List<String> others = titles.subList(count, titles.size());
        rest.setText(others.isEmpty() ? "" : texts.text("wall.rest", others.size(), String.join(" · ", others)));
        rest.setManaged(!others.isEmpty());
    }
}
