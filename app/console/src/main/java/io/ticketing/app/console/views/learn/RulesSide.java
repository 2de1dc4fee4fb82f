package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.views.learn.stage.SequencePane;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.VBox;

/** The side of the Specification: the rules with the one that has just applied, and the latest step as bytes, code or diagram. */
final class RulesSide extends TabPane {
    private final Texts texts = Texts.forPackageOf(RulesSide.class);
    private final SpecificationViewModel model;
    private final MatrixGrid grid;
    private final Label verdict = Labels.note("rule-verdict", "rule-verdict");
    private final Label note = Labels.note("rule-note", "rule-note");
    private final VBox rules;
    private final ExchangePane exchange = new ExchangePane();
    private final SequencePane sequence = new SequencePane();
    private final CodePane code = new CodePane();
    private final List<Tab> simulationOnly;

    RulesSide(SpecificationViewModel model, Consumer<MatrixRow> clicked, Consumer<MatrixRow> provoke) {
        this.model = model;
        this.grid = new MatrixGrid(clicked, Optional.of(provoke));
        rules = new VBox(grid, verdict, note);
        ScrollPane scroll = Panes.scrolling(rules);
        scroll.setFitToHeight(true);
        simulationOnly = List.of(tab("sequence", sequence), tab("code", Panes.scrolling(code)));
        getTabs().addAll(tab("rows", scroll), tab("bytes", exchange));
        getTabs().addAll(simulationOnly);
        setTabClosingPolicy(TabClosingPolicy.UNAVAILABLE);
        setAccessibleText(texts.text("details"));
        getStyleClass().add("rules-side");
        setMinSize(0, 0);
    }

    private Tab tab(String name, Node content) {
        Tab tab = new Tab(texts.text("tab." + name), content);
        tab.setId("story-" + name);
        return tab;
    }

    /** Returns the column in which the rules leave room below them. */
    VBox belowRules() {
        return rules;
    }

    /** Folds each rule to one line or unfolds it, and sets the text size of the explained rule in pixels. */
    void fit(boolean isFolded, double textSize) {
        grid.fold(isFolded);
        verdict.setStyle("-fx-font-size: " + textSize + "px;");
    }

    /** Shows what changes without a step. */
    void tick() {
        MatrixViewModel seen = model.live().rules();
        for (MatrixRow row : MatrixRow.values()) {
            grid.count(row, model.isLive() ? seen.count(row) : 0);
        }
        model.steps().ifPresent(steps -> sequence.show(steps.playhead()));
        note.setText(note(seen.missed()));
    }

    private String note(long missed) {
        return model.standIn()
                .or(() -> model.goal()
                        .filter(_ -> !model.isLive() || model.live().trouble().isEmpty())
                        .map(this::goal))
                .orElseGet(() -> usualNote(missed));
    }

    private String goal(Statement statement) {
        return statement.rule().map(this::leadingTo).orElseGet(() -> texts.text("statement." + statement));
    }

    private String leadingTo(MatrixRow row) {
        return texts.text("goal", texts.text("row." + row + ".id"));
    }

    private String usualNote(long missed) {
        if (!model.isLive()) {
            return model.steps()
                    .filter(steps -> steps.guesses() > 0)
                    .map(steps -> texts.text("score", steps.rightGuesses(), steps.guesses()))
                    .orElse("");
        }
        String trouble = model.live().trouble();
        return trouble.isEmpty() && missed > 0 && model.fired().isEmpty()
                ? texts.text("missed", Formats.count(missed))
                : trouble;
    }

    void showStep() {
        grid.highlight(model.fired());
        grid.choose(model.chosen().orElse(null));
        verdict.setText(model.explained().map(this::verdict).orElse(""));
        List<Exchange> exchanges = model.exchanges();
        if (exchanges.isEmpty()) {
            exchange.showMessage(texts.text(model.chosen().isPresent() ? "exchange.unseen" : "exchange.begin"));
        } else {
            exchange.show(exchanges);
        }
        simulationOnly.forEach(tab -> tab.setDisable(model.isLive()));
        if (getSelectionModel().getSelectedItem().isDisable()) {
            getSelectionModel().selectFirst();
        }
        model.steps().filter(steps -> !steps.isMoving()).ifPresent(steps -> code.show(steps.reports()));
    }

    private String verdict(MatrixRow row) {
        return texts.text("verdict", texts.text("row." + row + ".id"), texts.text("row." + row + ".does"));
    }
}
