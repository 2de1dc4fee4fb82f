package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.MissingLetters;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;

/** The bar below every view with the keys that the console holds or waits for. Use it only on the JavaFX thread. */
public final class OwnRequestsBar extends HBox {
    private static final PseudoClass BLOCKING = PseudoClass.getPseudoClass("blocking");
    private static final PseudoClass ENDED = PseudoClass.getPseudoClass("ended");

    private final Texts texts = Texts.forPackageOf(OwnRequestsBar.class);
    private final CutColumn cuts = new CutColumn();
    private final OwnRequests requests;
    private final ShownRequests choice;
    private final List<Line> lines = new ArrayList<>();
    private final VBox column = new VBox(4);
    private final Button more;

    /**
     * Creates a hidden bar.
     *
     * @param showAll opens the list of all requests
     */
    public OwnRequestsBar(OwnRequests requests, Runnable showAll) {
        this.requests = requests;
        choice = new ShownRequests(requests::blocksOthers);
        more = Buttons.of("own-more", "", showAll);
        more.managedProperty().bind(more.visibleProperty());
        setId("own-requests");
        setHgrow(column, Priority.ALWAYS);
        getChildren().addAll(column, more);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows the requests as they stand at the given time. */
    public void tick(long nowNanos) {
        List<RequestEntry> all = requests.all();
        List<RequestEntry> shown = choice.update(all, !lines.isEmpty() && (isHover() || isFocusWithin()));
        setVisible(!shown.isEmpty());
        setLineCount(shown.size());
        for (int i = 0; i < shown.size(); i++) {
            lines.get(i).show(shown.get(i), nowNanos);
        }
        long hidden = all.stream()
                .filter(entry -> entry.isOpen() && !choice.isShown(entry))
                .count();
        more.setVisible(hidden > 0);
        more.setText(hidden > 0 ? texts.text("own.more", hidden) : "");
    }

    private void setLineCount(int count) {
        while (lines.size() > count) {
            column.getChildren().remove(lines.removeLast());
        }
        while (lines.size() < count) {
            lines.add(new Line());
            column.getChildren().add(lines.getLast());
        }
    }

    /** Removes the lines of the requests that have ended. */
    public void dismissEnded() {
        choice.dismissEnded();
    }

    private void act(RequestEntry entry) {
        if (entry.isOpen()) {
            requests.end(entry);
        } else {
            dismissEnded();
        }
    }

    /** The button comes first, where a sentence that changes its length cannot move it. */
    private final class Line extends HBox {
        private final OwnRequestButton button = new OwnRequestButton(OwnRequestsBar.this::act);
        private final Label sentence = Labels.of("", "own-sentence");
        private final FontIcon warning = Icons.of(SeverityStyles.icon(Severity.WARNING), "finding-warning");
        private final Label timeLeft = Labels.uncut("", "hint");

        Line() {
            getStyleClass().add("own-line");
            cuts.add(sentence);
            warning.managedProperty().bind(warning.visibleProperty());
            getChildren().addAll(button, warning, sentence, Panes.spacer(), timeLeft);
        }

        void show(RequestEntry entry, long nowNanos) {
            sentence.setText(requests.describe(entry, MissingLetters.escaped(KeyText.escaped(entry.key())), nowNanos));
            sentence.pseudoClassStateChanged(BLOCKING, requests.blocksOthers(entry));
            boolean hasFailed = entry.status().isFailure();
            sentence.pseudoClassStateChanged(ENDED, !entry.isOpen() && !hasFailed);
            warning.setVisible(hasFailed);
            timeLeft.setText(requests.timeLeft(entry, nowNanos));
            button.show(entry, sentence.getText());
        }
    }
}
