package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Shows one {@link OwnLine}. The buttons come first, where a sentence that changes its length cannot move them. */
final class OwnLinePane extends HBox {
    private static final PseudoClass BLOCKING = PseudoClass.getPseudoClass("blocking");

    /** A click that was meant for Release must not dismiss the loss that has just taken its place. */
    private static final long READING_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Texts texts = Texts.forPackageOf(OwnLinePane.class);
    private final OwnRequests requests;
    /** One button cancels, releases and dismisses, so that it keeps its place and the focus when the key is granted. */
    private final Button action = new Button();

    private final Button keep = new Button();
    private final Button story = new Button("", Icons.of(MaterialDesignF.FORMAT_LIST_BULLETED));
    private final FontIcon icon = Icons.of(MaterialDesignL.LOCK, "own-icon");
    private final Label sentence = Labels.of("", "own-sentence");
    private final Label details = Labels.of("", "own-details", Labels.CUT_AT_END);
    private final Label caption = Labels.uncut("", "own-details");
    private final Label countdown = Labels.uncut("", "own-countdown");
    private Optional<OwnLine> shown = Optional.empty();

    OwnLinePane(OwnRequests requests, CutColumn cuts, Consumer<OwnLine> end, Consumer<RequestEntry> showStory) {
        this.requests = requests;
        getStyleClass().add("own-line");
        action.getStyleClass().add("own-action");
        // Dismiss is guarded too, because the button can turn into Release at any moment.
        TypingGuard.protect(action).setOnAction(_ -> shown.ifPresent(end));
        TypingGuard.ignoreSecondClick(action);
        keep.getStyleClass().add("own-keep");
        keep.setMinWidth(USE_PREF_SIZE);
        keep.managedProperty().bind(keep.visibleProperty());
        keep.setOnAction(_ -> shown.ifPresent(
                line -> requests.askToKeep(line.shown(), getScene().getWindow())));
        story.getStyleClass().addAll("own-story", "flat");
        story.setTooltip(new Tooltip());
        story.getTooltip().textProperty().bind(story.accessibleTextProperty());
        story.setOnAction(_ -> shown.map(OwnLine::shown).ifPresent(showStory));
        cuts.add(sentence);
        details.managedProperty().bind(details.textProperty().isNotEmpty());
        VBox words = Panes.column("own-words", 0, sentence, details);
        words.setMinWidth(0);
        setHgrow(words, Priority.ALWAYS);
        getChildren().addAll(action, keep, icon, words, caption, countdown, story);
    }

    void show(OwnLine line, ClockMapping now) {
        shown = Optional.of(line);
        sentence.setText(requests.sentences().headline(line, now));
        details.setText(requests.sentences().details(line, now));
        for (OwnLine.State state : OwnLine.State.values()) {
            pseudoClassStateChanged(
                    PseudoClass.getPseudoClass(state.name().toLowerCase(Locale.ROOT)), state == line.state());
        }
        pseudoClassStateChanged(BLOCKING, requests.keys().blocksOthers(line));
        icon.setIconCode(iconOf(line.state()));
        showButtons(line, now.nowNanos());
        showCountdown(line, now.nowNanos());
    }

    private static Ikon iconOf(OwnLine.State state) {
        return switch (state) {
            case LOST -> SeverityStyles.icon(Severity.CRITICAL);
            case ENDING, FAILED -> SeverityStyles.icon(Severity.WARNING);
            case HELD -> MaterialDesignL.LOCK;
            case RUNNING -> MaterialDesignT.TIMER_SAND;
            case DONE -> MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
        };
    }

    private void showButtons(OwnLine line, long nowNanos) {
        boolean isRunning = line.state() == OwnLine.State.RUNNING;
        action.setText(texts.text(line.isHeld() ? "own.release" : isRunning ? "own.cancel" : "own.dismiss"));
        boolean isJustLost = line.state() == OwnLine.State.LOST
                && line.shown()
                        .lossAt(nowNanos)
                        .filter(end -> nowNanos - end.atNanos() < READING_NANOS)
                        .isPresent();
        action.setDisable(
                isJustLost || (isRunning && !line.shown().isWaiting()) || (line.isHeld() && line.isFollowUpRunning()));
        action.setAccessibleHelp(sentence.getText());
        keep.setText(texts.text("own.keep"));
        keep.setVisible(line.isHeld());
        keep.setDisable(line.isFollowUpRunning()
                || requests.keys().whyNotKeep(line.shown(), nowNanos).isPresent());
        keep.setAccessibleHelp(details.getText());
        story.setAccessibleText(texts.text("own.story"));
    }

    private void showCountdown(OwnLine line, long nowNanos) {
        RequestEntry entry = line.shown();
        long leftNanos = (line.isHeld() ? entry.lock().orElseThrow().leaseEndNanos() : entry.waitEndNanos()) - nowNanos;
        boolean counts = (line.isHeld() || entry.isWaiting()) && leftNanos > 0;
        caption.setText(counts ? texts.text(line.isHeld() ? "own.left.lease" : "own.left.wait") : "");
        countdown.setText(counts ? Formats.seconds(leftNanos) : "");
    }
}
