package io.ticketing.app.console.views.learn.puzzles;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Shows the verdict, with a button that leads on to the solution's next move or to the next puzzle. */
final class VerdictPane extends HBox {
    private final Texts texts = Texts.forPackageOf(VerdictPane.class);
    private final PuzzleViewModel model;
    private final Label icon = Labels.uncut("", "puzzle-verdict-icon");
    private final Label headline = Labels.note("puzzle-headline", "puzzle-headline");
    private final Label detail = Labels.note("puzzle-detail", "puzzle-text");
    private final KeyButton next = new KeyButton("puzzle-next", KeyCode.N);

    VerdictPane(PuzzleViewModel model) {
        this.model = model;
        getStyleClass().add("puzzle-verdict");
        next.getStyleClass().add("accent");
        next.managedProperty().bind(next.visibleProperty());
        VBox words = new VBox(2, headline, detail);
        words.setAlignment(Pos.CENTER_LEFT);
        setHgrow(words, Priority.ALWAYS);
        getChildren().addAll(icon, words, next);
    }

    void refresh() {
        Verdict verdict = Verdict.of(model);
        headline.setText(verdict.headline());
        detail.setText(verdict.detail());
        icon.setGraphic(Icons.of(iconOf(verdict.kind())));
        pseudoClassStateChanged(PseudoClass.getPseudoClass("won"), verdict.kind() == Verdict.Kind.WON);
        pseudoClassStateChanged(
                PseudoClass.getPseudoClass("failed"),
                verdict.kind() == Verdict.Kind.FAILED || verdict.kind() == Verdict.Kind.SEARCH_FAILED);
        switch (verdict.kind()) {
            case WON, UNWINNABLE -> offer(texts.text("next.puzzle"), model.nextPuzzle(), model::choose);
            case FAILED -> offer(texts.text("next.attempt"), Optional.of(model), PuzzleViewModel::restart);
            case SEARCH_FAILED -> offer(texts.text("next.search"), Optional.of(model), PuzzleViewModel::showSolution);
            case OPEN ->
                offer(
                        texts.text(model.answer().isPresent() ? "next.move" : "next.redo"),
                        model.upcomingMove(),
                        model::play);
        }
    }

    private <T> void offer(String text, Optional<T> target, Consumer<T> action) {
        next.setText(text);
        next.setVisible(target.isPresent());
        next.setOnAction(_ -> target.ifPresent(action));
    }

    private static Ikon iconOf(Verdict.Kind kind) {
        return switch (kind) {
            case OPEN -> MaterialDesignT.TARGET;
            case WON -> MaterialDesignT.TROPHY;
            case FAILED -> MaterialDesignR.RESTART;
            case UNWINNABLE -> MaterialDesignS.SHIELD_CHECK;
            case SEARCH_FAILED -> MaterialDesignA.ALERT_CIRCLE;
        };
    }
}
