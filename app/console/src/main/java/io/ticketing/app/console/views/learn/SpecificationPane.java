package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Ticker;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.learn.stage.Room;
import io.ticketing.app.console.views.learn.stage.StagePane;
import io.ticketing.app.learn.lessons.Scenario;
import io.ticketing.app.learn.lessons.read.ScenarioFiles;
import io.ticketing.app.learn.lessons.statements.Statement;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.effect.ColorAdjust;
import javafx.scene.effect.Effect;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;

/** Shows the stage with its actors beside the rules of the specification, for the simulation or for the connected server. */
final class SpecificationPane extends BorderPane implements View {
    /** Caps the time between two ticks, so that the time in which the pane was hidden does not count. */
    private static final long MAX_TICK_NANOS = 250_000_000L;

    private static final double SIDE_EMS = 23;
    private static final double SIDE_SHARE = 0.32;

    /** The height from which each rule has room for a second line. */
    private static final double UNFOLDED_EMS = 62;

    private static final double CAPTION_WIDTH_EMS = 70;

    private final Texts texts = Texts.forPackageOf(SpecificationPane.class);
    private final SpecificationViewModel model;
    private final StagePane stage = new StagePane();
    private final Effect grey = new ColorAdjust(0, -1, 0, 0);
    private final Label title = Labels.paragraph("", "story-title");
    private final Caption caption = new Caption(4);
    private final VBox belowStage = new VBox();
    private final ActorButtons actors;
    private final RequestOptionsBar options;
    private final DemonstrationControls controls;
    private final RulesSide side;
    private final List<Node> toolbarParts;
    private long lastTickNanos;

    /**
     * Creates the pane.
     *
     * @param worker reads the scenarios
     * @param fx runs tasks on the JavaFX thread
     */
    SpecificationPane(SpecificationViewModel model, Executor worker, Executor fx) {
        this.model = model;
        actors = new ActorButtons(move -> act(() -> model.make(move)));
        options = new RequestOptionsBar(typed -> act(() -> {
            model.interrupt();
            model.shown().setOptions(typed);
        }));
        controls = new DemonstrationControls(model, this::refresh);
        side = new RulesSide(model, row -> act(() -> model.choose(row)), row -> provoke(Statement.of(row)));
        StatementMenu menu = new StatementMenu(this::provoke, isOn -> act(() -> model.setQuiz(isOn)));
        worker.execute(() -> {
            List<Scenario> all = ScenarioFiles.ofSpecification();
            fx.execute(() -> menu.offer(all, scenario -> begin(() -> model.play(scenario))));
        });
        toolbarParts = List.of(
                Segments.of("source", source -> texts.text("source." + source), model.sourceProperty()),
                TypingGuard.protect(menu));
        layOut();
        model.sourceProperty().addListener((_, _, _) -> refresh());
        controls.showsOptions().addListener((_, _, _) -> refresh());
        sceneProperty().addListener((_, _, _) -> act(model::interrupt));
        Retranslation.onLanguageChange(this, () -> act(model::translate));
        refresh();
    }

    private void layOut() {
        Stream.of(actors, options).forEach(node -> node.managedProperty().bind(node.visibleProperty()));
        BorderPane left = new BorderPane(stage, title, null, new VBox(belowStage, actors, options, controls), null);
        left.setMinSize(0, 0);
        Ems.minHeight(caption, 44);
        setCenter(left);
        setRight(side);
        setMinSize(0, 0);
        widthProperty().subscribe(this::fit);
        heightProperty().subscribe(this::fit);
        controls.gauge().fontProperty().subscribe(this::fit);
    }

    private void fit() {
        double em = controls.gauge().getFont().getSize();
        side.setPrefWidth(Math.min(getWidth() / 2, Math.max(SIDE_EMS * em, SIDE_SHARE * getWidth())));
        boolean isLow = getHeight() < UNFOLDED_EMS * em;
        double textSize = Math.floor(Math.max(em, getWidth() / CAPTION_WIDTH_EMS));
        side.fit(isLow, textSize);
        title.setStyle("-fx-font-size: " + textSize + "px;");
        Stream.of(controls, options).forEach(bar -> bar.pseudoClassStateChanged(Room.CRAMPED, isLow));
        caption.fit(textSize, Math.rint(0.85 * em));
    }

    /** Returns the controls that belong into the toolbar of the view. */
    List<Node> toolbarParts() {
        return toolbarParts;
    }

    /** Steps through the simulation or the scenario. */
    void move(boolean forward) {
        act(() -> model.move(forward));
    }

    /** Leaves a scenario, and shows the server if there is one. */
    void showRules() {
        act(() -> {
            model.closeExample();
            if (model.live().isConnected()) {
                model.sourceProperty().set(SpecificationViewModel.Source.SERVER);
            }
        });
    }

    private void provoke(Statement statement) {
        begin(() -> model.provoke(statement));
    }

    /** The stage takes the focus, so that Space steps through a scenario. */
    private void begin(Runnable action) {
        act(action);
        if (model.isExample()) {
            stage.requestFocus();
        }
    }

    private void act(Runnable action) {
        action.run();
        refresh();
    }

    @Override
    public void tick(long nowNanos) {
        boolean hasChanged = model.elapse(Math.clamp(nowNanos - lastTickNanos, 0, MAX_TICK_NANOS));
        lastTickNanos = nowNanos;
        if (model.isLive() && model.hasPlannedMoves()) {
            // A move at the end of a lease has to come before the server's sweep.
            Ticker.keepSmooth(this);
        } else if (model.hasPlannedMoves()
                || model.steps().filter(ScenarioViewModel::isPlaying).isPresent()) {
            Ticker.keepCounting(this);
        }
        if (hasChanged) {
            refresh();
        } else {
            showPresent();
        }
    }

    private void showPresent() {
        stage.show(model.shown().playhead());
        stage.setEffect(
                model.isLive() && model.live().isConnected() && !model.live().isLive() ? grey : null);
        actors.enable(model::allows);
        controls.show();
        side.tick();
    }

    private void refresh() {
        model.live().setShown(model.isLive() && getScene() != null);
        showPresent();
        side.showStep();
        actors.setVisible(!model.isExample());
        options.setVisible(!model.isExample() && controls.showsOptions().get());
        options.show(model.shown().options(), !model.isLive());
        title.setText(model.steps()
                .filter(_ -> model.isExample())
                .map(steps -> ScenarioTexts.translate(steps.scenario().title()))
                .orElse(""));
        showCaption();
    }

    /** The texts of a scenario are longer, and take the place of the actors' buttons. */
    private void showCaption() {
        VBox place = model.isExample() ? belowStage : side.belowRules();
        if (!place.getChildren().contains(caption)) {
            place.getChildren().add(caption);
            caption.placeBesideStage(!model.isExample());
        }
        model.steps()
                .ifPresentOrElse(caption::show, () -> caption.tell(model.live().story()));
    }
}
