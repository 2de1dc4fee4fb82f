package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.learn.stage.FoldButton;
import io.ticketing.app.console.views.learn.stage.Room;
import io.ticketing.app.console.views.learn.stage.SequencePane;
import io.ticketing.app.console.views.learn.stage.StagePane;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.function.BooleanSupplier;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tab;
import javafx.scene.control.TabPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/**
 * Shows a scenario step by step on the stage, above the caption and the controls. Beside the stage are tabs for the
 * sequence diagram, the client code, the steps, the specification's rules and the protocol bytes. These details are
 * folded away while the pane is {@linkplain Room#isCramped cramped}.
 */
abstract class StoryPane extends BorderPane implements View {
    /** Caps the time between two ticks, so that the time in which the pane was hidden does not count. */
    private static final long MAX_TICK_NANOS = 250_000_000L;

    private static final double WIDTH_EMS = 50;

    final Texts texts = Texts.forPackageOf(StoryPane.class);
    final ScenarioViewModel model;

    private final StagePane stage = new StagePane();
    private final SequencePane sequence = new SequencePane();
    private final Caption caption;
    private final Label title = Labels.paragraph("", "story-title");
    private final CodePane code = new CodePane();
    private final StepList steps = new StepList();
    private final MatrixGrid grid = new MatrixGrid(this::clicked);
    private final ExchangePane exchange = new ExchangePane();
    private final Label score = Labels.note("story-score");
    private final Label position = Labels.uncut("");
    private final Button back =
            Buttons.icon("story-back", texts.text("scenario.back"), MaterialDesignS.SKIP_PREVIOUS, () -> move(false));
    private final Button step =
            Buttons.of("story-step", texts.text("scenario.step"), MaterialDesignS.SKIP_NEXT, () -> move(true));
    private final BooleanBinding isCramped = Room.isCramped(this, step);
    private final FoldButton unfold = new FoldButton("story-details", texts.text("details.show"), isCramped);
    private final BooleanBinding isFolded =
            isCramped.and(unfold.selectedProperty().not());
    private final Button play;
    private long lastTickNanos;

    StoryPane(Scenario first, BooleanSupplier isMotionReduced) {
        this.model = new ScenarioViewModel(first, isMotionReduced);
        this.caption = new Caption(5);
        this.play = Buttons.of(
                "story-play", "", MaterialDesignP.PLAY_PAUSE, () -> act(() -> model.play(!model.isPlaying())));
        Retranslation.onLanguageChange(this, this::refresh);
    }

    /** Lays out the pane. Call it once, with the controls that choose what is played. */
    final void layOut(Region head) {
        BorderPane titled = new BorderPane(stage);
        titled.setTop(title);
        StoryLayout layout = new StoryLayout(titled, head, details(), caption, step.fontProperty());
        isFolded.subscribe(layout::arrange);
        setCenter(layout);
        setBottom(controls());
        setMinSize(0, 0);
        widthProperty().addListener(_ -> fitTextSize());
        step.fontProperty().addListener(_ -> fitTextSize());
        refresh();
    }

    /**
     * Scales the title and the caption with the window, like the picture of the lock. Their text is never smaller than
     * that of the controls.
     */
    private void fitTextSize() {
        double em = Math.rint(Math.max(step.getFont().getSize(), getWidth() / WIDTH_EMS));
        title.setStyle("-fx-font-size: " + em + "px;");
        caption.fit(em, step.getFont().getSize());
    }

    private TabPane details() {
        CheckBox predict = new CheckBox(texts.text("scenario.predict"));
        predict.setId("story-predict");
        predict.setWrapText(true);
        predict.setMinHeight(USE_PREF_SIZE);
        predict.setOnAction(_ -> act(() -> model.predict(predict.isSelected())));
        Node rows = Panes.scrolling(new VBox(Panes.column("scenario-head", 4, predict, score), grid));
        TabPane tabs = new TabPane(
                tab("sequence", sequence),
                tab("code", Panes.scrolling(code)),
                tab("steps", steps),
                tab("rows", rows),
                tab("bytes", exchange));
        tabs.setTabClosingPolicy(TabPane.TabClosingPolicy.UNAVAILABLE);
        tabs.setAccessibleText(texts.text("details"));
        return tabs;
    }

    private Tab tab(String name, Node content) {
        Tab tab = new Tab(texts.text("tab." + name), content);
        tab.setId("story-" + name);
        return tab;
    }

    private Node controls() {
        // Each unit doubles the speed.
        Slider speed = new Slider(-2, 3, 0);
        speed.setId("story-speed");
        speed.setBlockIncrement(0.5);
        speed.valueProperty().addListener((_, _, now) -> model.speed(Math.pow(2, now.doubleValue())));
        Button restart = Buttons.icon(
                "story-restart", texts.text("scenario.restart"), MaterialDesignR.RESTART, () -> act(model::restart));
        HBox pace = Panes.row(6, Labels.forControl(texts.text("scenario.speed"), speed), speed);
        HBox.setHgrow(pace, Priority.ALWAYS);
        Toolbar controls = new Toolbar(restart, back, step, position, play, pace, unfold);
        controls.getStyleClass().add("story-controls");
        isCramped.subscribe(cramped -> controls.pseudoClassStateChanged(Room.CRAMPED, cramped));
        return controls;
    }

    /** Moves one step forward or back. During an animation, forward only ends it, so that no answer is skipped. */
    final void move(boolean forward) {
        // A button that becomes disabled at the end would pass the focus, and so the next Space, to its neighbor.
        if (!back.isFocusVisible() && !step.isFocusVisible()) {
            focusStage();
        }
        if (forward) {
            act(model.isMoving() ? model::finishMoving : this::forward);
        } else {
            act(model::back);
        }
    }

    /** Gives the focus to the stage, so that Space takes the next step. */
    final void focusStage() {
        stage.requestFocus();
    }

    void forward() {
        model.step();
    }

    boolean canGoForward() {
        return !model.isOver() && !model.isGuessDue();
    }

    final void act(Runnable action) {
        action.run();
        refresh();
    }

    /**
     * Handles a click on a row of the specification. If the user has been asked which rule applies next, the click is
     * the answer.
     */
    void clicked(MatrixRow row) {
        act(() -> model.guess(row));
    }

    @Override
    public final void tick(long nowNanos) {
        if (model.elapse(Math.clamp(nowNanos - lastTickNanos, 0, MAX_TICK_NANOS))) {
            refresh();
        }
        lastTickNanos = nowNanos;
        draw();
    }

    private void draw() {
        stage.show(model.playhead());
        sequence.show(model.playhead());
    }

    /** Updates the controls from the model. */
    void refresh() {
        draw();
        caption.show(model);
        refreshControls();
        if (!model.isMoving()) {
            refreshDetails();
        }
    }

    private boolean isAtEnd() {
        return model.isOver() && !model.isMoving();
    }

    private void refreshDetails() {
        List<StepReport> done = model.reports();
        code.show(done);
        steps.show(model);
        grid.highlight(model.fired());
        List<Exchange> exchanges = model.exchanges();
        if (exchanges.isEmpty()) {
            exchange.showMessage(texts.text(done.isEmpty() ? "exchange.begin" : "exchange.quiet"));
        } else {
            exchange.show(exchanges);
        }
        score.setText(
                model.guesses() == 0
                        ? ""
                        : texts.text(isAtEnd() ? "score.end" : "score", model.rightGuesses(), model.guesses()));
    }

    private void refreshControls() {
        List<StepReport> done = model.reports();
        Scenario scenario = model.scenario();
        title.setText(ScenarioTexts.translate(scenario.title()));
        position.setText(done.size() + " / " + scenario.steps().size());
        back.setDisable(done.isEmpty());
        step.setDisable(!model.isMoving() && !canGoForward());
        step.setText(texts.text(isAtEnd() && canGoForward() ? "scenario.next" : "scenario.step"));
        play.setDisable(model.isOver());
        play.setText(texts.text(model.isPlaying() ? "scenario.pause" : "scenario.play"));
    }
}
