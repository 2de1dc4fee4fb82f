package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.learn.simulation.scene.Message;
import io.ticketing.app.learn.simulation.scene.SceneState;
import io.ticketing.app.learn.stage.Narrator;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Side;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** The row below the stage of the Specification. It has only the controls that the shown demonstration has a use for. */
final class DemonstrationControls extends Toolbar {
    private final Texts texts = Texts.forPackageOf(DemonstrationControls.class);
    private final SpecificationViewModel model;
    private final Runnable refresh;
    private final Button restart;
    private final Button free;
    private final Button back;
    private final Button step;
    private final Button play;
    private final Button close;
    private final Button leaseEnds;
    private final List<Button> passes;
    private final MenuButton delayed = new MenuButton(texts.text("own.delayed"));
    private final ToggleButton options = new ToggleButton("", Icons.of(MaterialDesignT.TUNE));
    private List<Message> listed = List.of();

    /** Creates the row. It calls {@code refresh} after each change of the model. */
    DemonstrationControls(SpecificationViewModel model, Runnable refresh) {
        this.model = model;
        this.refresh = refresh;
        restart = Buttons.icon(
                "story-restart", texts.text("scenario.restart"), MaterialDesignR.RESTART, () -> act(model::restart));
        free = TypingGuard.protect(
                Buttons.of("live-free", texts.text("live.free"), MaterialDesignR.RESTART, () -> act(model::restart)));
        back = Buttons.icon(
                "story-back",
                texts.text("scenario.back"),
                MaterialDesignS.SKIP_PREVIOUS,
                () -> act(() -> model.move(false)));
        step = Buttons.of(
                "story-step",
                texts.text("scenario.step"),
                MaterialDesignS.SKIP_NEXT,
                () -> act(() -> model.move(true)));
        play = Buttons.of(
                "story-play", "", MaterialDesignP.PLAY_PAUSE, () -> change(steps -> steps.play(!steps.isPlaying())));
        close = Buttons.of("example-close", texts.text("example.close"), () -> act(model::closeExample));
        leaseEnds = Buttons.of(
                "own-lease-ends", texts.text("move.LEASE_ENDS"), () -> act(() -> model.make(Move.LEASE_ENDS)));
        leaseEnds.setTooltip(new Tooltip(texts.text("own.late")));
        passes = LongStream.of(1, 30).mapToObj(this::passButton).toList();
        delayed.setId("own-delayed");
        delayed.setPopupSide(Side.TOP);
        options.setId("own-options");
        options.setAccessibleText(texts.text("own.options"));
        options.setTooltip(new Tooltip(texts.text("own.options")));
        getChildren().addAll(restart, free, back, step, play);
        getChildren().addAll(passes);
        getChildren().addAll(leaseEnds, delayed, Panes.spacer(), options, close);
        getChildren().forEach(node -> node.managedProperty().bind(node.visibleProperty()));
        getStyleClass().add("story-controls");
        Retranslation.onLanguageChange(this, () -> listed = List.of());
    }

    private Button passButton(long seconds) {
        Button button =
                Buttons.of("own-pass-" + seconds, "", () -> change(steps -> steps.add(RequestOptions.pass(seconds))));
        Supplier<String> time = () -> Formats.duration(Duration.ofSeconds(seconds));
        Retranslation.bind(button.textProperty(), () -> texts.text("own.pass", time.get()));
        Retranslation.bind(button.accessibleTextProperty(), () -> texts.text("own.time", time.get()));
        return button;
    }

    /** Returns a text of the default size. */
    Labeled gauge() {
        return step;
    }

    BooleanProperty showsOptions() {
        return options.selectedProperty();
    }

    private void change(Consumer<ScenarioViewModel> change) {
        act(() -> model.change(change));
    }

    private void act(Runnable action) {
        action.run();
        refresh.run();
    }

    void show() {
        boolean isOwn = !model.isLive() && !model.isExample();
        free.setVisible(model.isLive());
        free.setDisable(!model.live().obstacle().isEmpty());
        Stream.of(restart, back).forEach(button -> button.setVisible(!model.isLive()));
        Stream.of(step, play, close).forEach(button -> button.setVisible(model.isExample()));
        passes.forEach(button -> button.setVisible(isOwn));
        leaseEnds.setVisible(isOwn);
        leaseEnds.setDisable(!model.allows(Move.LEASE_ENDS));
        options.setVisible(!model.isExample());
        delayed.setVisible(isOwn && !model.shown().playhead().scene().delayed().isEmpty());
        model.steps().ifPresent(this::show);
    }

    private void show(ScenarioViewModel steps) {
        back.setDisable(steps.latest().isEmpty());
        step.setDisable(!steps.isMoving() && (steps.isOver() || steps.isGuessDue()));
        play.setDisable(steps.isOver());
        play.setText(texts.text(steps.isPlaying() ? "scenario.pause" : "scenario.play"));
        passes.forEach(button -> button.setDisable(!steps.takesSteps()));
        delayed.setDisable(steps.isMoving() || !steps.takesSteps());
        SceneState scene = steps.playhead().scene();
        if (!scene.delayed().equals(listed)) {
            listed = scene.delayed();
            delayed.getItems().clear();
            for (Message message : listed) {
                String name = Narrator.message(message, scene);
                offer(texts.text("own.deliver", name), RequestOptions.deliver(message));
                offer(texts.text("own.drop", name), RequestOptions.drop(message));
            }
        }
    }

    private void offer(String text, Step next) {
        MenuItem item = new MenuItem(text);
        item.setMnemonicParsing(false);
        item.setOnAction(_ -> change(steps -> steps.add(next)));
        delayed.getItems().add(item);
    }
}
